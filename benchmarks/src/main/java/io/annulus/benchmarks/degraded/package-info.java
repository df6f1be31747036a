/** Measures three real nodes of which one has a slow disk or a narrow network path. */
package io.annulus.benchmarks.degraded;
