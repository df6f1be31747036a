package io.annulus.testkit.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of all directories are declared the latest. The linearizable keyspace makes the ring skip epochs then. */
class MovedFeedTest {

    private final Cluster cluster = new Cluster(3, 0);
    private final SimulatedAnnulus at = cluster.members.get(0);

    @BeforeEach
    void createKeyspace() {
        cluster.await(at.annulus().orElseThrow().createKeyspace("fed", Map.of("feed", "true")));
        cluster.seconds(2);
        put("read");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everySliceKeepsItsPlaceAcrossMoves(int slices) {
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("before");
        for (String key : List.of("between", "after")) {
            cluster.members.forEach(member -> member.node().stop());
            for (SimulatedNode node : Cluster.nodes(cluster.members)) {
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
        assertTrue(Cluster.ring(at).epoch() > cursor.ringEpoch() + 1_000);
    }

    @Test
    void aCursorFromAfterTheCopyGetsAGapThoughItHasReadNothing() {
        cluster.backUp();
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("undone");

        cluster.restore(cluster.members, true);

        assertOneGap(cursor);
    }

    @Test
    void aCursorFromBeforeARestoredSnapshotGetsAGap() {
        FeedCursor cursor = changes(FeedCursor.now()).next();
        cluster.members.forEach(member -> member.node().store().backUp());
        put("undone");

        cluster.restore(cluster.members, true);

        assertOneGap(cursor);
    }

    @Test
    void aRollbackOfAllVolumesGivesAGapThoughNoNodeNoticesIt() {
        cluster.backUp();
        put("a");
        FeedCursor cursor = changes(FeedCursor.now()).next();

        cluster.members.forEach(member -> member.node().stop());
        cluster.members.forEach(member -> member.node().store().rollBack());
        cluster.members.forEach(member -> member.node().restart());
        cluster.seconds(4);
        put("b");

        assertOneGap(cursor);
    }

    @Test
    void aNodeThatIsCutOffDoesNotTakeALaterRingForARestore() {
        SimulatedAnnulus behind = cluster.members.get(2);
        cluster.world.network().isolate(behind.node());
        cluster.seconds(8);
        at.annulus().orElseThrow().createKeyspace("other", Map.of());
        cluster.seconds(3);
        FeedCursor cursor = changes(FeedCursor.now()).next();
        assertTrue(cursor.ringEpoch() > Cluster.ring(behind).epoch());

        CompletionException refusal = assertThrows(
                CompletionException.class,
                () -> cluster.await(behind.keyspace("fed").orElseThrow().changes(cursor)));

        assertTrue(refusal.getMessage().contains("Retry"), refusal::toString);
    }

    private void assertOneGap(FeedCursor cursor) {
        Changes first = changes(cursor);
        assertTrue(first.gap().orElse("").contains("restored"), first.toString());
        put("later");
        cluster.backUp();
        Changes second = changes(first.next());
        assertEquals(Optional.empty(), second.gap());
        assertEquals(1, second.items().size());
    }

    private void put(String key) {
        cluster.await(at.keyspace("fed").orElseThrow().put(Cluster.bytes(key), new byte[1], WriteOptions.all()));
    }

    private Changes changes(FeedCursor cursor) {
        return cluster.await(at.keyspace("fed").orElseThrow().changes(cursor));
    }
}
