package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.storage.Durability;
import io.annulus.checkers.history.Mode;
import io.annulus.checkers.workload.WorkloadPlan;
import io.annulus.simulator.FaultPlan;
import io.annulus.testkit.wiring.Seams;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs that last several times {@code tombstone.hours}, so that purge and retirement finish under faults and requests. */
@Tag("thorough")
class LongPurgeSeedsTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final long RUNS = Long.getLong("annulus.long.runs", 4);

    @Test
    void noPromiseIsBroken() {
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            assertEquals(List.of(), ClusterRun.of(config(seed)).violations(), "seed " + seed);
        }
    }

    static RunConfig config(long seed) {
        WorkloadPlan workload = new WorkloadPlan(
                        EnumSet.of(Mode.SIBLINGS, Mode.LWW),
                        3,
                        2,
                        2,
                        3,
                        2,
                        64,
                        Duration.ofMillis(400),
                        Durability.SYNCED,
                        false)
                .withTypes();
        FaultPlan faults = (seed % 2 == 0 ? FaultPlan.process(2) : FaultPlan.harmless(2))
                .every(Duration.ofSeconds(2 + seed % 5 * 4));
        return new RunConfig(
                seed,
                5,
                workload,
                Duration.ofSeconds(90),
                faults,
                seed % 3 == 0 ? StoreKind.LSM : StoreKind.MAP,
                RingLife.STILL,
                Duration.ofSeconds(10),
                Seams.NONE);
    }
}
