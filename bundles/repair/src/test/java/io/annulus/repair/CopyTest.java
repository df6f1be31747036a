package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.message.CopyReply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A new owner copies from old ones that behave. */
class CopyTest {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Movers movers = new Movers(Seeds.seed()).defined().start();

    @Test
    void whatAnyOwnerHasArrives() {
        movers.put(movers.nodes.get(0), "a", 1, 2);
        movers.put(movers.nodes.get(1), "a", 2, 3);
        movers.put(movers.nodes.get(2), "b", 4);
        movers.world.runFor(Duration.ofSeconds(1));

        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals(Set.of(1, 2, 3), movers.copied("a"));
        assertEquals(Set.of(4), movers.copied("b"));
        assertEquals(
                List.of(new KeyspaceQuorum(Movers.KEYSPACE, 3, 2, 2)),
                movers.progress().complete());
    }

    @Test
    void nothingIsCopiedBeforeTheLeftoversAreSwept() {
        movers.put(movers.nodes.get(0), "a", 2);
        movers.sweepTime = Duration.ofSeconds(20);

        movers.move();
        movers.world.runFor(Duration.ofSeconds(10));

        assertFalse(movers.isComplete());
        assertEquals(Set.of(), movers.copied("a"));
        assertEquals("It sweeps.", movers.progress().problem());
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals(Set.of(2), movers.copied("a"));
    }

    @Test
    void whatIsTheSameTravelsOnce() {
        for (int i = 0; i < 1_000; i++) {
            for (SimulatedNode node : movers.nodes.subList(0, 3)) {
                movers.put(node, Movers.bytes("key " + i), SetVersioning.filled(100, i));
            }
        }
        movers.world.runFor(Duration.ofSeconds(1));
        long[] records = new long[1];
        movers.world.network().deliverOnly((from, message) -> {
            records[0] += message instanceof CopyReply reply ? reply.entries().size() : 0;
            return true;
        });

        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals(1_000, records[0]);
        assertEquals(new TreeSet<>(Set.of(999)), movers.copied("key 999"));
    }

    /** Pages end between keys of one token as well, and each way round each of them is met. */
    @Test
    void keysOfOneTokenArriveAll() {
        List<byte[]> keys = Collisions.keys(200);
        assertEquals(1, keys.stream().map(Token::of).distinct().count());
        for (int i = 0; i < keys.size(); i++) {
            movers.put(movers.nodes.get(i % 3), keys.get(i), SetVersioning.filled(200, i));
        }
        movers.world.runFor(Duration.ofSeconds(1));

        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        for (int i = 0; i < keys.size(); i++) {
            assertEquals(Set.of(i), movers.copied(keys.get(i)), "key " + i);
        }
    }

    @Test
    void recordLargerThanAPageArrives() {
        movers.put(movers.nodes.get(0), Movers.bytes("large"), SetVersioning.filled(1 << 20, 1));
        movers.put(movers.nodes.get(0), "small", 2);
        movers.world.runFor(Duration.ofSeconds(1));

        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals(Set.of(1), movers.copied("large"));
        assertEquals(Set.of(2), movers.copied("small"));
    }

    @Test
    void nothingIsLeftOfAMovementThatEnded() {
        for (int i = 0; i < 1_000; i++) {
            movers.put(movers.nodes.get(0), "key " + i, i);
        }
        movers.world.runFor(Duration.ofSeconds(1));
        movers.move();
        movers.world.runFor(Duration.ofMillis(20));
        assertFalse(movers.isComplete());

        movers.end();
        movers.world.runFor(Duration.ofSeconds(2));

        Repair repair = movers.repairs.get(movers.newOwner());
        assertTrue(repair.newOwner().intake().isEmpty());
        assertEquals(
                0,
                movers.newOwner()
                        .storage()
                        .system()
                        .read("copied")
                        .map(bytes -> bytes.length)
                        .orElse(0));
        assertTrue(movers.isComplete());
    }
}
