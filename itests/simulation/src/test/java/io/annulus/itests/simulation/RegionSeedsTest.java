package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.testkit.wiring.Seams;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegionSeedsTest {
    /** In seed 292 a former owner hands a record over after the full sync that followed the topology change. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 292})
    void regionsConvergeWithoutLossOrResurrection(long seed) {
        RegionRun.Result result = RegionRun.of(seed, Seams.NONE);
        assertEquals(List.of(), result.violations());
        assertTrue(result.writes() > 0);
    }

    @ParameterizedTest
    @EnumSource(RegionBug.class)
    void theCheckFindsAPlantedBug(RegionBug bug) {
        assertTrue(bug.firstSeed(30).isPresent());
    }
}
