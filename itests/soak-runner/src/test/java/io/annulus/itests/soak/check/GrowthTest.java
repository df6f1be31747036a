package io.annulus.itests.soak.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrowthTest {

    @Test
    void steadyRiseIsFoundUnderASawtooth() {
        assertEquals(List.of(Resource.values()), growing(0, minute -> 3.0 * minute + minute % 4 * 50));
        assertEquals(List.of(Resource.HEAP, Resource.THREADS), growing(0, minute -> 0.2 * minute));
    }

    @Test
    void sawtoothWarmUpAndOneStepAreNoGrowth() {
        assertEquals(List.of(), growing(0, minute -> minute % 7 * 50));
        assertEquals(List.of(), growing(0, minute -> Math.min(minute, 11) * 50));
        assertEquals(List.of(), growing(0, minute -> minute < 30 ? 0 : 500));
    }

    @Test
    void deadKeysExplainDiskOnlyUpToTheirBound() {
        assertFalse(growing(100_000, minute -> minute * 100_000 * 300 / Resource.MIB)
                .contains(Resource.DISK));
        assertTrue(growing(100_000, minute -> minute * 100_000 * 330 / Resource.MIB)
                .contains(Resource.DISK));
    }

    private static List<Resource> growing(long deadKeysPerMinute, ToDoubleFunction<Long> usage) {
        List<Sample> samples = LongStream.range(0, 48)
                .mapToObj(minute -> new Sample(
                        "node0",
                        1,
                        minute * 60_000,
                        minute * deadKeysPerMinute,
                        2,
                        Stream.of(Resource.values())
                                .collect(Collectors.toMap(each -> each, each -> usage.applyAsDouble(minute)))))
                .toList();
        return Growth.of(samples).stream()
                .filter(Growth::keepsGrowing)
                .map(Growth::resource)
                .toList();
    }
}
