package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Keyspaces that are opened together. */
class ManyKeyspacesTest {

    @Test
    void theStepsThatVisitAllKeyspacesDoNotGrowWithTheirNumber() {
        assertEquals(updatesToOpen(2), updatesToOpen(100));
    }

    @Test
    void aSecondFileOfOneKeyspaceIsRefusedAndNotRecorded() {
        Cluster cluster = Cluster.of(1, KeyspaceMode.CAUSAL);
        Replication replication = cluster.host(0).replication;
        Map<String, Values> files = new LinkedHashMap<>();
        files.put("orders", Values.defaults(KeyspaceKeys.FILE, "orders"));
        files.put(
                "copy",
                Values.defaults(KeyspaceKeys.FILE, "copy")
                        .with(KeyspaceKeys.NAME, "orders")
                        .with(KeyspaceKeys.COPIES, "5"));

        List<CompletionStage<Keyspace>> opened = replication.openKeyspaces(
                List.copyOf(cluster.await(replication.configureKeyspaces(files)).values()));

        assertEquals(3, cluster.await(opened.get(0)).settings().copies());
        cluster.failure(IllegalArgumentException.class, opened.get(1));
        assertEquals(
                "3",
                new KeyspaceHistories(cluster.host(0).node.storage().system(), name -> Optional.empty(), name -> false)
                        .recorded()
                        .get("orders")
                        .get(KeyspaceKeys.COPIES.key()));
    }

    private static int updatesToOpen(int keyspaces) {
        Cluster cluster = Cluster.of(1, KeyspaceMode.CAUSAL);
        Replication replication = cluster.host(0).replication;
        Map<String, Values> files = new LinkedHashMap<>();
        for (int i = 0; i < keyspaces; i++) {
            files.put("k" + i, Values.defaults(KeyspaceKeys.FILE, "k" + i));
        }
        AtomicInteger updates = new AtomicInteger();
        replication.listenKeyspaces(updates::incrementAndGet);

        replication
                .openKeyspaces(List.copyOf(
                        cluster.await(replication.configureKeyspaces(files)).values()))
                .forEach(cluster::await);
        cluster.runMillis(1_000);

        assertTrue(replication.areKeyspacesOpen());
        assertEquals(keyspaces + 1, replication.annulus().keyspaces().size());
        return updates.get();
    }
}
