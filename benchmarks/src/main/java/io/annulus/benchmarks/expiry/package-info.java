/** Disk and heap under a steady stream of keys that expire. */
package io.annulus.benchmarks.expiry;
