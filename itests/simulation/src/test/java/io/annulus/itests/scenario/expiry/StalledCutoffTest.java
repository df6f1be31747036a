package io.annulus.itests.scenario.expiry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StalledCutoffTest {

    @Test
    void aNodeWhoseClockIsBehindReportsItsDeadKeysUntilThatIsCorrected() {
        SimulatedRing ring = ExpiringRings.limited(3, ExpiringRings.LATEST).start();
        ring.seconds(5);
        ring.node(3).skewWall(Duration.ofHours(-1));

        ring.seconds(50);
        assertFalse(ring.hasProblem(3, "purge"));
        ring.seconds(15);
        assertTrue(ring.problems(3, "purge").get(0).contains("[default]"));
        assertFalse(ring.hasProblem(1, "purge"));

        ring.node(3).skewWall(Duration.ZERO);
        assertTrue(ring.within(Duration.ofSeconds(5), () -> !ring.hasProblem(3, "purge")));
    }
}
