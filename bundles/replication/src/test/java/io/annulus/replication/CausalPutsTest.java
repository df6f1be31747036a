package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Context;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.ring.Token;
import io.annulus.simulator.DiskSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Causal puts of one key through one owner. */
class CausalPutsTest {

    private static final byte[] KEY = bytes("key");

    @Test
    void concurrentPutsAtOneOwnerAllSurvive() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Host owner = cluster.owner(KEY, 0);
        owner.node.disk().set(new DiskSettings(5_000_000, 20_000_000, 5_000_000, 1_000));
        List<CompletionStage<WriteResult>> stages = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            stages.add(owner.keyspace()
                    .put(KEY, bytes("v" + i), WriteOptions.acks(3).withContext(Context.NONE)));
            values.add("v" + i);
            cluster.runMillis(i % 3);
        }
        stages.forEach(cluster::await);
        for (int i = 0; i < 3; i++) {
            assertEquals(values, cluster.heldValues(cluster.owner(KEY, i), KEY));
        }
        cluster.settle();
    }

    /** It takes part as a node that does not own the key, until it is healed. */
    @Test
    void anOwnerThatCannotReadItsRecordWritesBesideWhatOthersHold() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        cluster.await(cluster.owner(KEY, 1)
                .keyspace()
                .put(KEY, bytes("a"), WriteOptions.acks(3).withContext(Context.NONE)));
        Host damaged = cluster.owner(KEY, 0);
        damaged.node.disk().corrupt(Token.of(KEY), KEY);

        cluster.await(
                damaged.keyspace().put(KEY, bytes("b"), WriteOptions.acks(3).withContext(Context.NONE)));
        cluster.settle();

        assertEquals(Set.of("a", "b"), Set.copyOf(cluster.heldValues(cluster.owner(KEY, 1), KEY)));
    }
}
