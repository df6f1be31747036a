package io.annulus.benchmarks.degraded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SlowDiskRunTest {

    @Test
    void aColdStartDoesNotLowerTheRatio() {
        assertEquals(2.5, SlowDiskRun.ratio(90, 25, 10));
    }
}
