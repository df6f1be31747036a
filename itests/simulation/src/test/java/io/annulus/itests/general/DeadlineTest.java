package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.testkit.wiring.Seams;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The time within which all problems must end. */
class DeadlineTest {

    @Test
    void theUpgradeOfARegionRestartsItOnce() {
        Stage stage = new Stage(new Plan(2, Set.of(Ingredient.CAUSAL, Ingredient.UPGRADE)), Seams.NONE, line -> {});
        Region region = stage.regions.get(0);
        NodeWork nodes = new NodeWork(stage, new RingWork(stage));
        long startNanos = stage.world.nanos();
        stage.world.runFor(Duration.ofMinutes(4));
        assertFalse(GeneralRun.hasTime(stage, startNanos));

        nodes.upgrade(region);
        stage.world.runFor(Duration.ofMinutes(3));
        assertTrue(GeneralRun.hasTime(stage, startNanos));

        nodes.upgrade(region);
        stage.world.runFor(Duration.ofMinutes(1));
        assertFalse(GeneralRun.hasTime(stage, startNanos));
    }
}
