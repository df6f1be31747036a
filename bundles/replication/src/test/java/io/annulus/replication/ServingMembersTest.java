package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.runtime.Cancellable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Members that gossip marks up, although they answer no request. */
class ServingMembersTest {

    @Test
    void theFirstQuorumWaitsForASecondOwnerThatAnswers() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Cancellable second = silence(cluster, 1);
        silence(cluster, 2);
        CompletableFuture<Boolean> quorum = cluster.host(0).replication.awaitQuorum("ks");
        cluster.runMillis(20_000);
        assertFalse(quorum.isDone());

        second.cancel();
        cluster.runMillis(2_000);

        assertTrue(quorum.getNow(false));
        cluster.await(cluster.host(0).keyspace().put(bytes("key"), bytes("value")));
    }

    @Test
    void aQuorumForOnlyMostKeysWaitsAWhileForTheOtherMembers() {
        Cluster cluster = Cluster.of(8, KeyspaceMode.CAUSAL);
        cluster.believe(cluster.owner(bytes("key"), 1), MemberStatus.DOWN);
        cluster.believe(cluster.owner(bytes("key"), 2), MemberStatus.DOWN);
        CompletableFuture<Boolean> quorum =
                cluster.owner(bytes("key"), 0).replication.awaitQuorum("ks");

        cluster.runMillis(4_000);
        assertFalse(quorum.isDone());
        cluster.runMillis(2_000);
        assertTrue(quorum.getNow(false));
    }

    @Test
    void theWaitEndsWithTheNode() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        silence(cluster, 0);
        CompletableFuture<Boolean> quorum = cluster.host(0).replication.awaitQuorum("ks");
        cluster.runMillis(100);

        cluster.nodes.get(0).run(cluster.host(0).replication::close);

        assertFalse(cluster.await(quorum));
        assertFalse(cluster.await(cluster.host(1).replication.awaitQuorum("unknown")));
    }

    @Test
    void aNodeIsNotReadyWhileTooFewMembersServeAndThenAsksNoMore() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Annulus annulus = cluster.host(0).replication.annulus();
        List<Cancellable> cuts = List.of(silence(cluster, 1), silence(cluster, 2));
        HealthVerdict.notReady(annulus);
        cluster.runMillis(3_000);
        assertEquals(
                List.of("too few replicas are up for 100 % of the keys of keyspace ks"),
                HealthVerdict.notReady(annulus));

        cuts.forEach(Cancellable::cancel);
        cluster.settle();

        assertEquals(List.of(), HealthVerdict.notReady(annulus));
    }

    private static Cancellable silence(Cluster cluster, int node) {
        return cluster.world.network().isolate(cluster.nodes.get(node));
    }
}
