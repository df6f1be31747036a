/**
 * Parts that the benchmarks share beyond the rig: class paths, key distributions, output directories and results.
 *
 * <p>A run writes only under its {@link io.annulus.benchmarks.harness.OutputDirectory}. Raw results are flat JSON objects, one per
 * line. Resource usage comes from {@code /proc}, so the benchmarks need Linux.
 */
package io.annulus.benchmarks.harness;
