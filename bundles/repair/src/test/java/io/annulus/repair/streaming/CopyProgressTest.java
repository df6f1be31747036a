package io.annulus.repair.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.storage.Durability;
import io.annulus.repair.Movers;
import io.annulus.repair.SetVersioning;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.repair.Page;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.Movement.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is kept of copying, how fast it goes, and what ends it. */
class CopyProgressTest {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int KEYS = 400;
    private static final int RECORD_BYTES = 1_000;

    private final Movers movers = new Movers(Seeds.seed()).defined().start();
    private int requests;
    private int records;

    @Test
    void restartGoesOnWhereItWas() {
        fill();
        movers.move(new Movement(2, Phase.COPYING, false, 100_000));
        assertTrue(movers.world.runUntil(() -> movers.progress().done() >= 2, LIMIT));
        movers.world.runFor(Duration.ofMillis(1_500));
        long done = movers.progress().done();
        long bytes = movers.progress().bytes();

        movers.newOwner().crash();
        movers.newOwner().restart();

        assertTrue(done >= 2 && done < 4, done + " ranges");
        assertTrue(movers.progress().done() >= 2, movers.progress().toString());
        assertTrue(movers.progress().bytes() > bytes / 3, movers.progress().toString());
        assertTrue(movers.runUntilComplete(LIMIT));
        assertAllCopied();
    }

    @Test
    void nothingIsAskedForAgainOnceAllIsCopied() {
        fill();
        movers.move();
        assertTrue(movers.runUntilComplete(LIMIT));
        movers.world.runFor(Duration.ofSeconds(3));
        requests = 0;

        movers.newOwner().crash();
        movers.newOwner().restart();
        movers.world.runFor(Duration.ofSeconds(3));

        assertTrue(movers.isComplete());
        assertEquals(0, requests);
    }

    /** Its records may be gone after a restart. */
    @Test
    void keyspaceThatIsNotSyncedIsCopiedAgain() {
        List<KeyspaceSettings> settings =
                List.of(movers.served.get(movers.newOwner()).get(0).with(Durability.MEMORY));
        movers.nodes.forEach(node -> movers.served.put(node, settings));
        fill();
        movers.move();
        assertTrue(movers.runUntilComplete(LIMIT));
        movers.world.runFor(Duration.ofSeconds(3));

        movers.newOwner().crash();
        movers.newOwner().restart();

        assertEquals(0, movers.progress().done());
        assertTrue(movers.runUntilComplete(LIMIT));
    }

    @Test
    void progressOfAnotherMovementIsWorthNothing() {
        fill();
        movers.move();
        assertTrue(movers.runUntilComplete(LIMIT));
        movers.world.runFor(Duration.ofSeconds(3));

        movers.move(new Movement(3, Phase.COPYING, true, 1L << 40));

        assertFalse(movers.isComplete(3));
    }

    @Test
    void paceOfTheMovementIsKept() {
        fill();
        movers.move(new Movement(2, Phase.COPYING, false, 50_000));
        movers.world.runFor(Duration.ofSeconds(4));
        long bytes = movers.progress().bytes();
        assertTrue(bytes > 150_000 && bytes < 250_000, bytes + " bytes in 4 s at 50000 a second");

        movers.move(new Movement(2, Phase.COPYING, true, 50_000));
        movers.world.runFor(Duration.ofMillis(100));
        bytes = movers.progress().bytes();
        movers.world.runFor(Duration.ofMinutes(1));
        assertEquals(bytes, movers.progress().bytes());

        movers.move(new Movement(2, Phase.COPYING, false, 1L << 40));
        assertTrue(movers.runUntilComplete(Duration.ofSeconds(2)));
        assertAllCopied();
    }

    /** All nodes but the first copy from the first alone. */
    @Test
    void oldOwnerGivesNoFasterThanOneNodeTakes() {
        fill();
        movers.ring = Movers.joining(movers.ring.members(), 1, 1);
        long[] bytes = {0};
        movers.world.network().deliverOnly((from, message) -> {
            bytes[0] += message instanceof CopyReply reply ? Page.bytesOf(reply.entries()) : 0;
            return true;
        });
        movers.nodes.subList(1, 3).forEach(node -> {
            node.crash();
            node.wipe();
            node.restart();
        });

        movers.move(new Movement(2, Phase.COPYING, false, 50_000));
        movers.world.runFor(Duration.ofSeconds(4));

        assertTrue(bytes[0] > 150_000 && bytes[0] < 250_000, bytes[0] + " bytes in 4 s at 50000 a second");
    }

    @Test
    void switchedMovementCopiesNoMoreAndIsComplete() {
        fill();
        movers.move(new Movement(2, Phase.COPYING, false, 50_000));
        movers.world.runFor(Duration.ofSeconds(2));
        movers.move(new Movement(2, Phase.SWITCHED, false, 50_000));
        movers.world.runFor(Duration.ofMillis(10));
        requests = 0;
        movers.world.runFor(Duration.ofMinutes(1));

        assertEquals(0, requests);
        assertTrue(movers.isComplete());
    }

    @Test
    void nothingIsLeftWhenItCloses() {
        fill();
        movers.move();
        movers.world.runFor(Duration.ofMillis(5));
        movers.nodes.forEach(node -> node.run(() -> movers.repairs.get(node).close()));

        movers.world.runUntilIdle();

        movers.nodes.forEach(node -> {
            assertEquals(0, movers.rings.get(node).listeners());
            assertEquals(0, movers.repairs.get(node).stages().get(0).waiting());
            assertTrue(movers.repairs.get(node).newOwner().intake().isEmpty());
        });
    }

    /** Each owner has all, so that two of three times only digests travel. */
    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            for (int node = 0; node < 3; node++) {
                movers.put(movers.nodes.get(node), Movers.bytes("key " + i), SetVersioning.filled(RECORD_BYTES, i));
            }
        }
        movers.world.runFor(Duration.ofSeconds(1));
        movers.world.network().deliverOnly((from, message) -> {
            requests += message instanceof CopyRequest ? 1 : 0;
            records += message instanceof CopyReply reply ? reply.entries().size() : 0;
            return true;
        });
    }

    private void assertAllCopied() {
        for (int i = 0; i < KEYS; i++) {
            assertEquals(Set.of(i), movers.copied("key " + i));
        }
        assertTrue(records < KEYS + KEYS / 10, records + " records travelled");
    }
}
