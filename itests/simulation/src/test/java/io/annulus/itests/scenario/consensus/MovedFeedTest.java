package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.backUpStopped;
import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static io.annulus.itests.scenario.consensus.LinearizableRings.linearizable;
import static io.annulus.itests.scenario.consensus.LinearizableRings.restore;
import static io.annulus.rig.sim.TestData.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of all directories are declared the latest. The linearizable keyspace makes the ring skip epochs then. */
class MovedFeedTest {

    private final SimulatedRing cluster = formed(linearizable(3).using("fed"));

    @BeforeEach
    void createKeyspace() {
        cluster.await(cluster.annulus(1).createKeyspace("fed", Map.of("feed", "true")));
        cluster.seconds(2);
        put("read");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everySliceKeepsItsPlaceAcrossMoves(int slices) {
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("before");
        for (String key : List.of("between", "after")) {
            cluster.founders().forEach(member -> cluster.node(member).stop());
            for (SimulatedNode node : cluster.machines(cluster.founders())) {
                assertTrue(node.store().move());
                node.store().declareLatest();
                node.restart();
            }
            cluster.seconds(4);
            put(key);
        }

        Set<String> keys = new TreeSet<>();
        for (int index = 0; index < slices; index++) {
            Changes changes = changes(cursor.slice(index, slices));
            assertEquals(Optional.empty(), changes.gap());
            changes.items().forEach(item -> keys.add(new String(item.key(), UTF_8)));
        }
        assertEquals(Set.of("before", "between", "after"), keys);
        assertTrue(cluster.ring(1).epoch() > cursor.ringEpoch() + 1_000);
    }

    @Test
    void aCursorFromAfterTheCopyGetsAGapThoughItHasReadNothing() {
        backUpStopped(cluster);
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("undone");

        restore(cluster, cluster.founders(), true);

        assertOneGap(cursor);
    }

    @Test
    void aCursorFromBeforeARestoredSnapshotGetsAGap() {
        FeedCursor cursor = changes(FeedCursor.now()).next();
        cluster.backUp();
        put("undone");

        restore(cluster, cluster.founders(), true);

        assertOneGap(cursor);
    }

    @Test
    void aRollbackOfAllVolumesGivesAGapThoughNoNodeNoticesIt() {
        backUpStopped(cluster);
        put("a");
        FeedCursor cursor = changes(FeedCursor.now()).next();

        cluster.founders().forEach(member -> cluster.node(member).stop());
        cluster.founders().forEach(member -> cluster.node(member).store().rollBack());
        cluster.founders().forEach(member -> cluster.node(member).restart());
        cluster.seconds(4);
        put("b");

        assertOneGap(cursor);
    }

    @Test
    void aNodeThatIsCutOffDoesNotTakeALaterRingForARestore() {
        int behind = 3;
        cluster.isolate(behind);
        cluster.seconds(8);
        cluster.annulus(1).createKeyspace("other", Map.of());
        cluster.seconds(3);
        FeedCursor cursor = changes(FeedCursor.now()).next();
        assertTrue(cursor.ringEpoch() > cluster.ring(behind).epoch());

        String refusal = cluster.refusal(cluster.keyspace(behind).changes(cursor));

        assertTrue(refusal.contains("Retry"), refusal);
    }

    /** The discarded history may have replaced every directory, and skipped more epochs than the restore. */
    @Test
    void aDiscardedCursorGetsAGapThoughItNamesNoPresentDirectory() {
        cluster.backUp();
        FeedCursor cursor = new FeedCursor(100_000, Map.of("n1", new FeedCursor.Position(7, 1)));
        assertTrue(cluster.refusal(cluster.keyspace(1).changes(cursor)).contains("another cluster"));

        restore(cluster, cluster.founders(), true);

        Changes first = changes(cursor);
        assertTrue(first.gap().orElse("").contains("as after a restore"), first.toString());
        assertEquals(Optional.empty(), changes(first.next()).gap());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTopologyChangeThatStillCopiesGivesNoGap(boolean isCancelled) {
        cluster.addSpares(1);
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("before");
        long job = cluster.commit(cluster.joining(cluster.nodes().size())).id();
        cluster.await(cluster.topology(1).pause(job, true));
        for (int votes = 1; votes <= 3; votes++) {
            cluster.await(cluster.topology(1).throttle(job, votes << 20));
        }

        Changes first = changes(cursor);
        put("during");
        cluster.await(
                isCancelled
                        ? cluster.topology(1).cancel(job)
                        : cluster.topology(1).pause(job, false));
        cluster.awaitSettled();

        assertHasWithoutGap(first, "before");
        assertHasWithoutGap(changes(first.next()), "during");
        assertEquals(isCancelled, changes(cursor).gap().isEmpty());
    }

    private static void assertHasWithoutGap(Changes changes, String key) {
        assertEquals(Optional.empty(), changes.gap());
        assertTrue(changes.items().stream().anyMatch(item -> key.equals(new String(item.key(), UTF_8))));
    }

    private void assertOneGap(FeedCursor cursor) {
        Changes first = changes(cursor);
        assertTrue(first.gap().orElse("").contains("restored"), first.toString());
        put("later");
        backUpStopped(cluster);
        Changes second = changes(first.next());
        assertEquals(Optional.empty(), second.gap());
        assertEquals(1, second.items().size());
    }

    private void put(String key) {
        cluster.await(cluster.keyspace(1).put(bytes(key), new byte[1], WriteOptions.all()));
    }

    private Changes changes(FeedCursor cursor) {
        return cluster.await(cluster.keyspace(1).changes(cursor));
    }
}
