/** Fills the disks of three nodes and frees them again, the same way on simulated and on real nodes. */
package io.annulus.rig.space;
