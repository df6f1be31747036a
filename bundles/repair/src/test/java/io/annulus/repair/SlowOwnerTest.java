package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.message.SumsReply;
import io.annulus.api.repair.RepairRound;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Anti-entropy with owners that need minutes to read an arc. */
class SlowOwnerTest {

    private static final int BYTES_PER_SECOND = 64 << 10;
    private static final int ARC_SECONDS = 500;
    private static final int RECORD_BYTES = 1 << 20;

    private final Movers movers = new Movers(Seeds.seed());
    private final SimulatedNode asker = movers.nodes.get(0);

    SlowOwnerTest() {
        movers.config = new RepairConfig(4096, 2, 4, 1_000, BYTES_PER_SECOND, 0, 0);
        movers.start();
    }

    @Test
    void anOwnerThatIsStillReadingIsWaitedFor() {
        byte[] record = SetVersioning.filled(RECORD_BYTES, 1);
        List<byte[]> keys = Movers.keysOfArc(0, ARC_SECONDS * BYTES_PER_SECOND / RECORD_BYTES);
        keys.forEach(key -> movers.put(movers.nodes.get(1), key, record));
        movers.world.runFor(Duration.ofSeconds(1));

        asker.run(() -> movers.repairs.get(asker).compare(false));
        movers.world.runFor(Duration.ofSeconds(ARC_SECONDS + 60));

        RepairRound round = requested();
        assertEquals("", round.problem());
        assertEquals(round.total(), round.compared());
        assertTrue(round.differing() > 0);
    }

    @Test
    void anOwnerThatAnswersNothingIsGivenUp() {
        movers.world.network().deliverOnly((from, message) -> !(message instanceof SumsReply));

        asker.run(() -> movers.repairs.get(asker).compare(false));
        movers.world.runFor(Duration.ofHours(1));

        assertTrue(requested().over());
        assertTrue(requested().problem().endsWith("does not respond"), requested()::problem);
    }

    private RepairRound requested() {
        return movers.repairs.get(asker).status().requested().orElseThrow();
    }
}
