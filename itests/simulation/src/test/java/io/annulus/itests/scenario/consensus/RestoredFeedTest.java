package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.assertUnavailable;
import static io.annulus.itests.scenario.consensus.LinearizableRings.backUpStopped;
import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static io.annulus.itests.scenario.consensus.LinearizableRings.linearizable;
import static io.annulus.itests.scenario.consensus.LinearizableRings.restore;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.rig.sim.SimulatedRing;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A change feed whose cursor is from a ring that a restore has undone. */
class RestoredFeedTest {
    private static final String FED = "fed";

    @Test
    void aCursorFromALaterRingGetsAGapAndGoesOn() {
        SimulatedRing cluster = formed(linearizable(3).using(FED));
        cluster.await(cluster.annulus(1).createKeyspace(FED, Map.of("mode", "causal", "feed", "true")));
        cluster.seconds(2);
        backUpStopped(cluster);
        restore(cluster, cluster.founders(), true);
        FeedCursor later =
                cluster.await(cluster.keyspace(1).changes(FeedCursor.now())).next();
        restore(cluster, cluster.founders(), false);
        assertTrue(cluster.ring(1).epoch() < later.ringEpoch());

        Changes first = cluster.await(cluster.keyspace(1).changes(later));
        cluster.await(cluster.keyspace(1).put(bytes("a"), bytes("1")));
        cluster.seconds(1);
        Changes second = cluster.await(cluster.keyspace(1).changes(first.next()));

        assertTrue(first.gap().orElseThrow().contains("restore"));
        assertEquals(Optional.empty(), second.gap());
        assertEquals(1, second.items().size());
    }

    @Test
    void aNodeThatHasJustBeenCutOffTakesNoLaterCursorForARestore() {
        SimulatedRing cluster = formed(linearizable(3).using(FED));
        cluster.await(cluster.annulus(1).createKeyspace(FED, Map.of("mode", "causal", "feed", "true")));
        cluster.seconds(2);
        FeedCursor now =
                cluster.await(cluster.keyspace(1).changes(FeedCursor.now())).next();
        cluster.isolate(3);

        FeedCursor later = now.at(now.ringEpoch() + 1, now.positions());

        assertUnavailable(cluster, cluster.keyspace(3).changes(later), "Retry");
    }
}
