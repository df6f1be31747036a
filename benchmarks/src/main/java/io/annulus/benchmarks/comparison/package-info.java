/**
 * {@code benchmarks/cluster --against}: this checkout, a release and Hazelcast side by side, with a goal for each ratio.
 *
 * <p>The clusters stay up and take short turns, so that a machine whose speed drifts treats them alike. benchmarks/README.md describes
 * the method.
 */
package io.annulus.benchmarks.comparison;
