package io.annulus.benchmarks.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.rig.load.LatencyHistogram;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {

    private final Result result = new Result();

    @Test
    void percentilesOfMergedHistogramsAreInMicroseconds() {
        LatencyHistogram odd = LatencyHistogram.local();
        LatencyHistogram even = LatencyHistogram.local();
        for (int micros = 1; micros <= 1000; micros++) {
            (micros % 2 == 0 ? even : odd).record(micros * 1000L);
        }

        odd.add(even);
        odd.report("read", result::put);

        assertEquals(500, result.number("read_p50_us"), 1);
        assertEquals(990, result.number("read_p99_us"), 1);
        assertEquals(1000, result.number("read_max_us"), 1);
    }

    @Test
    void valuesOutsideTheRangeAreClamped() {
        LatencyHistogram histogram = LatencyHistogram.shared();

        histogram.record(-1);
        histogram.record(Long.MAX_VALUE);
        histogram.report("write", result::put);

        assertEquals(2, histogram.count());
        assertEquals(120e6, result.number("write_max_us"), 120e3);
    }

    @Test
    void emptyHistogramReportsNoLatency() {
        LatencyHistogram.shared().report("read", result::put);

        assertEquals(Double.NaN, result.number("read_p50_us"));
    }
}
