package io.annulus.testkit.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.runtime.Completion;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** A restore rewinds the change logs, and without a linearizable keyspace it leaves the ring's epoch as it was. */
class RewoundFeedTest {

    private final Cluster cluster =
            new Cluster(new SimulatedWorld(Long.getLong("annulus.seed", 1)), "n", 3, 0, Seams.NONE, List.of());
    private final SimulatedAnnulus at = cluster.members.get(0);

    private void createKeyspace() {
        cluster.await(at.annulus().orElseThrow().createKeyspace("fed", Map.of("mode", "causal", "feed", "true")));
        cluster.seconds(2);
    }

    @Test
    void aCursorGetsAGapAfterEachRestoreEvenIfTheLogHasGrownPastIt() {
        createKeyspace();
        cluster.backUp();
        put("a");
        FeedCursor cursor = changes(FeedCursor.now()).next();
        for (String key : List.of("b", "c")) {
            cluster.restore(cluster.members, true);
            put(key);

            Changes changes = changes(cursor);

            assertTrue(changes.gap().orElse("").contains("restored"), changes.toString());
            cursor = changes.next();
        }
    }

    @Test
    void aLaterCursorOutlastsARestart() {
        createKeyspace();
        cluster.backUp();
        cluster.restore(cluster.members, true);
        FeedCursor cursor = changes(FeedCursor.now()).next();
        put("a");
        cluster.backUp();

        Changes changes = changes(cursor);

        assertEquals(Optional.empty(), changes.gap());
        assertEquals(1, changes.items().size());
    }

    @Test
    void aCursorWithTheStoredBaseOfFormat9KeepsItsPlace() {
        byte[] frozen = HexFormat.of().parseHex("0123456789abcdef" + "0000018bcfe58c89");
        at.node().run(() -> at.node()
                .storage()
                .system()
                .write("feed-base", frozen, Completion.of(name -> {}, Assertions::fail)));
        cluster.seconds(1);
        createKeyspace();
        FeedCursor now = changes(FeedCursor.now()).next();
        put("a");
        Map<String, FeedCursor.Position> old = new TreeMap<>(changes(now).next().positions());
        old.put("n1", new FeedCursor.Position(old.get("n1").storeId(), 0x0123456789abcdefL));

        Changes changes = changes(now.at(now.ringEpoch(), old));

        assertEquals(Optional.empty(), changes.gap());
        assertEquals(1, changes.items().size());
    }

    private void put(String key) {
        cluster.await(at.keyspace("fed").orElseThrow().put(Cluster.bytes(key), new byte[1], WriteOptions.all()));
    }

    private Changes changes(FeedCursor cursor) {
        return cluster.await(at.keyspace("fed").orElseThrow().changes(cursor));
    }
}
