package io.annulus.itests.soak.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrowthTest {

    @Test
    void steadyRiseIsFoundUnderASawtooth() {
        assertEquals(List.of(Resource.values()), growing(minute -> 3.0 * minute + minute % 4 * 50));
        assertEquals(List.of(Resource.HEAP, Resource.THREADS), growing(minute -> 0.2 * minute));
    }

    @Test
    void sawtoothWarmUpAndOneStepAreNoGrowth() {
        assertEquals(List.of(), growing(minute -> minute % 7 * 50));
        assertEquals(List.of(), growing(minute -> Math.min(minute, 11) * 50));
        assertEquals(List.of(), growing(minute -> minute < 30 ? 0 : 500));
    }

    private static List<Resource> growing(ToDoubleFunction<Long> usage) {
        List<Sample> samples = LongStream.range(0, 48)
                .mapToObj(minute -> new Sample(
                        "node0",
                        1,
                        minute * 60_000,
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
