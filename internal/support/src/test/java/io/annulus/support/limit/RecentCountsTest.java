package io.annulus.support.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecentCountsTest {
    @Test
    void aKeyGoesWhenItIsOldOrTheQuietest() {
        AtomicLong nanos = new AtomicLong();
        RecentCounts<String> counts = new RecentCounts<>(2, Duration.ofNanos(10), nanos::get);
        List.of("a", "b", "a", "c").forEach(counts::add);
        assertEquals(Map.of("a", 2L, "c", 1L), counts.all());

        nanos.set(10);
        counts.add("a");
        assertEquals(Map.of("a", 1L), counts.all());
    }
}
