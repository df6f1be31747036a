/** Reads the classes, manifests and descriptors of built modules. Any thread. */
package io.annulus.rig.artifact;
