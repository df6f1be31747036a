package io.annulus.benchmarks.transport;

import io.annulus.rig.load.LatencyHistogram;

/**
 * How requests were answered.
 *
 * @param p50Micros round trip that half of them did not exceed
 * @param p99Micros round trip that all but one in a hundred did not exceed
 * @param perSecond how many were answered in a second
 */
record Timing(double p50Micros, double p99Micros, double perSecond) {

    static Timing of(LatencyHistogram latencies, long count, long nanos) {
        return new Timing(latencies.percentile(50) / 1e3, latencies.percentile(99) / 1e3, count * 1e9 / nanos);
    }
}
