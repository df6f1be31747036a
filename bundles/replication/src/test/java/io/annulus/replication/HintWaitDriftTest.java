package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.MemberStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node with a fast clock waits for hints that two stand-ins with slow clocks cannot deliver. */
final class HintWaitDriftTest {
    private static final byte[] KEY = bytes("key");

    private final Cluster cluster = Cluster.of(5, KeyspaceMode.CAUSAL);
    private final Host asker = cluster.owner(KEY, 0);

    @BeforeEach
    void writeToStandIns() {
        cluster.settle();
        asker.node.drift(100);
        for (Host standIn : List.of(cluster.owner(KEY, 3), cluster.owner(KEY, 4))) {
            standIn.node.drift(-100);
            for (int i = 0; i < 3; i++) {
                standIn.membership.believe(cluster.owner(KEY, i).node.settings().node(), MemberStatus.DOWN);
            }
        }
        cluster.await(cluster.owner(KEY, 3)
                .keyspace()
                .put(KEY, bytes("a"), WriteOptions.acks(2).withSloppy(true)));
    }

    @Test
    void theWaitForAllHintsNamesBoth() {
        assertEquals(
                2, cluster.await(asker.replication.annulus().awaitHints(20_000)).size());
    }

    @Test
    void anExportNamesTheOwnersThatLackTheWrite() {
        assertEquals(
                3,
                cluster.await(asker.keyspace().records().awaitStandIns(Duration.ZERO))
                        .size());
    }
}
