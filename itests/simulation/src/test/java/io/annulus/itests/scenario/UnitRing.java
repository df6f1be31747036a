package io.annulus.itests.scenario;

import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;

/** Rings whose nodes have weight 1 and are readmitted only by an operator. A wait ends at the event that fulfills it, so the next step can race. */
public final class UnitRing {
    private UnitRing() {}

    public static RingSetup unitRing(long seed, int founders) {
        return SimulatedRing.of(founders).seed(seed).weight(1).poll(Duration.ZERO);
    }
}
