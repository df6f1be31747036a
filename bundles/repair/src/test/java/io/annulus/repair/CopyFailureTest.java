package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.simulator.NetworkSettings;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Nodes and messages are lost while a new owner copies. */
class CopyFailureTest {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int KEYS = 60;

    /** Each run loses a node at another message; the end is always the same. */
    @Test
    void newOwnerMayDieAtEachMessage() {
        int messages = 0;
        boolean struck = true;
        while (struck) {
            struck = endsAlike(messages, 3);
            messages++;
        }
        assertTrue(messages > 40, messages + " messages");
    }

    @Test
    void oldOwnerMayDieAtEachMessage() {
        int messages = 0;
        boolean struck = true;
        while (struck) {
            struck = endsAlike(messages, messages % 3);
            messages++;
        }
        assertTrue(messages > 40, messages + " messages");
    }

    /** Kills a node when so many messages have arrived; false when there were not as many. */
    private static boolean endsAlike(int messages, int victim) {
        Movers movers = filled(Seeds.seed() + messages);
        SimulatedNode node = movers.nodes.get(victim);
        int[] count = {0};
        movers.world.network().deliverOnly((from, message) -> {
            if (isOfCopying(message) && count[0]++ == messages) {
                movers.world.after(Duration.ZERO, node::crash);
                movers.world.after(Duration.ofMillis(100), node::restart);
            }
            return true;
        });
        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> messages + ": " + movers.progress());
        assertAllCopied(movers, "killed " + node + " at message " + messages);
        return count[0] > messages;
    }

    @Test
    void lossDoublingAndReorderingDoNoHarm() {
        Movers movers = filled(Seeds.seed());
        movers.world.network().set(new NetworkSettings(100_000, 50_000_000, 200_000, 200_000, 300_000, 65_536));
        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied(movers, "rough network");
    }

    /** It is down for a moment after the others were copied: what only it has must arrive. */
    @Test
    void ownerThatIsDownForAMomentIsWaitedFor() {
        Movers movers = filled(Seeds.seed());
        SimulatedNode last = movers.nodes.get(2);
        last.crash();
        movers.move();
        movers.world.runFor(Duration.ofMillis(900));
        assertFalse(movers.isComplete());
        last.restart();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied(movers, "waited");
    }

    @Test
    void ownerThatIsDeadIsLeftOut() {
        Movers movers = filled(Seeds.seed());
        movers.nodes.get(2).die();
        movers.move();

        assertTrue(movers.world.runUntil(
                () -> movers.progress()
                        .problem()
                        .contains("2 of 3 owners, and this node is still waiting for the others"),
                LIMIT));
        assertTrue(
                movers.runUntilComplete(Duration.ofSeconds(3)),
                () -> movers.progress().toString());
        assertEquals(new TreeSet<>(Set.of(0, 1)), movers.copied("shared"));
    }

    @Test
    void tooFewOwnersAreNeverEnough() {
        Movers movers = filled(Seeds.seed());
        movers.nodes.get(1).die();
        movers.nodes.get(2).die();
        movers.move();
        movers.world.runFor(Duration.ofMinutes(5));

        assertEquals(
                List.of(new KeyspaceQuorum(Movers.KEYSPACE, 3, 2, 2)),
                movers.progress().lacking());
        assertTrue(
                movers.progress().problem().contains("n2 is down"),
                movers.progress().problem());
    }

    @Test
    void pauseOfTheNewOwnerDoesNoHarm() {
        Movers movers = filled(Seeds.seed());
        movers.move();
        movers.world.runFor(Duration.ofMillis(5));
        movers.newOwner().pause(Duration.ofSeconds(30));

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied(movers, "paused");
    }

    private static Movers filled(long seed) {
        Movers movers = new Movers(seed).defined().start();
        for (int i = 0; i < KEYS; i++) {
            movers.put(movers.nodes.get(i % 3), Movers.bytes("key " + i), SetVersioning.filled(1_000, i));
        }
        for (int i = 0; i < 3; i++) {
            movers.put(movers.nodes.get(i), "shared", i);
        }
        movers.world.runFor(Duration.ofSeconds(1));
        return movers;
    }

    private static void assertAllCopied(Movers movers, String how) {
        for (int i = 0; i < KEYS; i++) {
            assertEquals(Set.of(i), movers.copied("key " + i), how);
        }
        assertEquals(Set.of(0, 1, 2), movers.copied("shared"), how);
    }

    private static boolean isOfCopying(Message message) {
        return message.verb() == Verb.COPY_REQUEST || message.verb() == Verb.COPY_REPLY;
    }
}
