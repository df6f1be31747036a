package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A change feed whose cursor is from a ring that a restore has undone. */
class RestoredFeedTest {
    private static final String FED = "fed";

    @Test
    void aCursorFromALaterRingGetsAGapAndGoesOn() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        cluster.await(at.annulus().orElseThrow().createKeyspace(FED, Map.of("mode", "causal", "feed", "true")));
        cluster.seconds(2);
        cluster.backUp();
        cluster.restore(cluster.members, true);
        FeedCursor later = cluster.await(fed(at).changes(FeedCursor.now())).next();
        cluster.restore(cluster.members, false);
        assertTrue(Cluster.ring(at).epoch() < later.ringEpoch());

        Changes first = cluster.await(fed(at).changes(later));
        cluster.await(fed(at).put(bytes("a"), bytes("1")));
        cluster.seconds(1);
        Changes second = cluster.await(fed(at).changes(first.next()));

        assertTrue(first.gap().orElseThrow().contains("restore"));
        assertEquals(Optional.empty(), second.gap());
        assertEquals(1, second.items().size());
    }

    private static Keyspace fed(SimulatedAnnulus at) {
        return at.keyspace(FED).orElseThrow();
    }
}
