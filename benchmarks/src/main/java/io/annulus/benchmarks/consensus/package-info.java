/** Checks compare-and-set on three real nodes under faults. */
package io.annulus.benchmarks.consensus;
