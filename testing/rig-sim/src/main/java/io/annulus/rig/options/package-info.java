/** The command lines of the benchmarks and simulations. */
package io.annulus.rig.options;
