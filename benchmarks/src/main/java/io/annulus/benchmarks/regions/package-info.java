/** Measures a link between two regions of real nodes in network namespaces. */
package io.annulus.benchmarks.regions;
