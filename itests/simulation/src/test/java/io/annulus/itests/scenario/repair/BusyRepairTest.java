package io.annulus.itests.scenario.repair;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.loop.Budget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients wait and have used up their loan, and other work takes three quarters of anti-entropy's guaranteed rate. */
class BusyRepairTest {
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final int LOAN_SECONDS = 60;

    @Test
    void aRoundDoesNotRestForTheTimeThatItHasWaitedForTheBudget() {
        SimulatedRing ring = SimulatedRing.of(3).set("compare.seconds", "0").start();
        ring.seconds(3);
        Budget budget = ring.node(1).loop().background();
        for (int second = 0; second <= LOAN_SECONDS; second++) {
            ring.node(1).run(() -> budget.noteClients(ring.node(1).time().nanos(), PERIOD.toNanos(), 1));
            ring.seconds(1);
        }
        ring.node(1).run(() -> ring.repairs(1).compare(true));
        List<Integer> compared = new ArrayList<>();

        for (int i = 0; i < 30; i++) {
            ring.node(1).run(() -> {
                budget.noteClients(ring.node(1).time().nanos(), PERIOD.toNanos(), 1);
                budget.spend(Budget.Job.COMPACTION, 4 << 20);
                budget.spend(Budget.Job.ANTI_ENTROPY, 300 << 10);
                compared.add(ring.repairs(1).compare(true).compared());
            });
            ring.world.runFor(PERIOD);
        }

        assertTrue(compared.get(29) > 3 * 30, compared.toString());
    }
}
