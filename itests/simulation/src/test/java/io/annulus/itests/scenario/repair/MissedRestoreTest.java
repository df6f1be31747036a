package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that owns nothing learns of a restore, and cannot store that it has to drop its hints. */
class MissedRestoreTest {

    private final FailingSystemValue flag = new FailingSystemValue("restore-missed");

    @Test
    void itsHintsUndoNothingAfterACrash() {
        SimulatedRing ring =
                unitRing(1, 3).mode(KeyspaceMode.LAST_WRITE_WINS).seams(flag).start();
        ring.addSpares(1);
        ring.put(1, "key", "restored", WriteOptions.acks(3));
        ring.backUp();
        ring.stop(3);
        ring.seconds(10);
        ring.put(4, "key", "discarded", WriteOptions.acks(2));
        ring.seconds(3);
        IntStream.of(1, 2, 4).forEach(ring::stop);
        for (int i = 1; i <= 3; i++) {
            ring.node(i).restore();
            ring.node(i).store().declareLatest();
            ring.node(i).restart();
        }
        ring.seconds(10);

        ring.node(4).restart();
        assertTrue(ring.world.runUntil(flag::hasFailed, Duration.ofMinutes(1)));
        ring.world.runUntil(() -> ring.ring(4).epoch() == ring.ring(1).epoch(), Duration.ofSeconds(3));
        flag.mend();
        ring.powerCycle(4);
        ring.seconds(30);

        assertEquals(List.of("restored"), ring.read(4, bytes("key"), ReadOptions.all()));
        assertEquals(ring.ring(1).epoch(), ring.ring(4).epoch());
    }
}
