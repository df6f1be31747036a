package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingState.Standing;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A restore of all nodes meets a node that was added after the snapshots. */
class LateJoinerTest {

    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();

    private final WholeNodes nodes = new WholeNodes(1, 3, Seams.NONE);

    LateJoinerTest() {
        KEYS.forEach(key -> nodes.put(1, key, "value", WriteOptions.acks(3)));
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).store().backUp());
    }

    @Test
    void restoredNodesDoNotCountBesideAJoinerThatIsLeftRunning() {
        join(4);
        deleteAll(1);
        restore();

        assertEquals(Standing.AMNESIAC, nodes.annulus(1).ring().standing());
    }

    @Test
    void aJoinerThatTheRingHasOutrunIsRefusedAtEachStart() {
        outrunJoiner();
        for (int start = 0; start < 2; start++) {
            nodes.node(4).restart();
            assertRestored();
            assertEquals(Standing.CONFLICT, nodes.annulus(4).ring().standing());
            assertTrue(nodes.annulus(4).ring().explanation().contains("before this node joined"));
            nodes.node(4).crash();
        }
    }

    @Test
    void theHintsOfSuchAJoinerDeleteNothing() {
        join(4);
        nodes.node(3).stop();
        run(10);
        deleteAll(4);
        assertTrue(nodes.annulus(4).status().hints().records() > 0);
        nodes.node(4).stop();
        restore();
        join(5);
        join(6);

        nodes.node(4).restart();

        assertRestored();
    }

    @Test
    void secondRestoreUndoesTheDamage() {
        restoreWithoutJoiner();
        nodes.node(4).restart();
        run(30);
        nodes.node(4).stop();
        restore();
        assertRestored();
    }

    private void outrunJoiner() {
        long epoch = restoreWithoutJoiner();
        join(5);
        join(6);
        assertTrue(nodes.ring(1).epoch() > epoch);
    }

    private long restoreWithoutJoiner() {
        join(4);
        deleteAll(1);
        long epoch = nodes.ring(4).epoch();
        nodes.node(4).stop();
        restore();
        return epoch;
    }

    private void join(int i) {
        nodes.add();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(1).add(new RingChange.Join(nodes.member(i))));
        nodes.await(nodes.topology(1).commit(false));
        nodes.awaitAllUp();
    }

    private void deleteAll(int at) {
        KEYS.forEach(key -> nodes.await(nodes.keyspace(at).delete(key.getBytes(UTF_8), WriteOptions.overwriting())));
        run(3);
    }

    private void restore() {
        for (int i = 1; i <= 3; i++) {
            if (nodes.node(i).isRunning()) {
                nodes.node(i).stop();
            }
            nodes.node(i).restore();
            nodes.node(i).store().declareLatest();
        }
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).restart());
        run(10);
    }

    private void assertRestored() {
        run(60);
        assertEquals(Standing.OWNER, nodes.annulus(1).ring().standing());
        assertEquals(KEYS.size(), KEYS.stream().filter(this::exists).count());
    }

    private boolean exists(String key) {
        return nodes.await(nodes.keyspace(1).get(key.getBytes(UTF_8), ReadOptions.all()))
                .value()
                .isPresent();
    }

    private void run(int seconds) {
        nodes.world.runFor(Duration.ofSeconds(seconds));
    }
}
