/**
 * Real nodes and other processes for tests and benchmarks. Start with {@link io.annulus.rig.process.LocalCluster}. The classes for plain child
 * processes use only the JDK, so they also run beside the jars of a release or of another product.
 */
package io.annulus.rig.process;
