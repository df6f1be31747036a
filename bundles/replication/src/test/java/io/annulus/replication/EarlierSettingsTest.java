package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Environment;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A file may be edited in the same step in which the node is upgraded. */
class EarlierSettingsTest {

    private static final byte[] KEY = {1};

    @Test
    void aVariableDoesNotTakeAFileAwayFromItsKeyspace() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Replication node = cluster.owner(KEY, 0).replication;
        cluster.await(node.openKeyspace(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3)));
        String pid = "annulus.keyspace~orders";
        Values renamed = new Environment(
                        name -> Optional.of("sales").filter(any -> name.equals("env:ANNULUS_KEYSPACE_ORDERS_NAME")))
                .apply(KeyspaceKeys.FILE, pid, ConfigFile.missing(pid), Map.of());

        String message = cluster.await(
                node.configureKeyspace("orders", renamed).handle((accepted, refusal) -> String.valueOf(refusal)));

        assertTrue(message.contains("data is in the keyspace 'orders'"), message);
    }

    @Test
    void aNodeKeepsWhatAnEarlierReleaseRecorded() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Host host = cluster.owner(KEY, 0);
        KeyspaceSettings before = KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 1);
        cluster.await(host.replication.configureKeyspace("orders", KeyspaceValues.of(before)));
        host.node.crash();
        host.node.restart();
        cluster.runMillis(5);
        Replication restarted = cluster.owner(KEY, 0).replication;

        Keyspace orders = cluster.await(restarted.openKeyspace(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3)));

        assertEquals(before, orders.settings());
    }
}
