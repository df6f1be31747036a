package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.spi.message.DefinitionsReply;
import io.annulus.spi.message.DefinitionsRequest;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Environment;
import io.annulus.support.config.HistoryCodec;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** A file may be edited in the same step in which the node is upgraded. */
class EarlierSettingsTest {

    private static final byte[] KEY = {1};

    @Test
    void aVariableDoesNotTakeAFileAwayFromItsKeyspace() {
        Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
        Replication node = cluster.owner(KEY, 0).replication;
        cluster.await(Host.open(node, Host.definition(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3), "", "")));
        String pid = "annulus.keyspace~orders";
        Values renamed = new Environment(
                        name -> Optional.of("sales").filter(any -> name.equals("env:ANNULUS_KEYSPACE_ORDERS_NAME")))
                .apply(KeyspaceKeys.FILE, pid, ConfigFile.missing(pid), Map.of());

        String message = cluster.await(
                Host.configure(node, "orders", renamed).handle((accepted, refusal) -> String.valueOf(refusal)));

        assertTrue(message.contains("data is in the keyspace 'orders'"), message);
    }

    @Test
    void theTermsOfAReusedNameOverrideOlderOnes() {
        LoneNode node = new LoneNode(3, LoneNode.CAUSAL, PurgeFixture.NEVER);
        byte[] stored = HistoryCodec.encode(Map.of("definition/jobs", "0;linearizable 1 1 1  false 0"));
        node.<String>results(written -> node.self
                .storage()
                .system()
                .write("used-definitions", stored, Completion.of(written::accept, Assertions::fail)));
        node.restartAfter(0);
        assertEquals(1, node.path.used.terms("jobs", any -> true).orElseThrow().copies());

        node.ring(ring -> ring.next()
                .agreeing(new Generation(2, 0, Generation.Cause.REUSED)
                        .addTo(ring.agreed(), "jobs")
                        .with("reused/jobs", "2;linearizable 3 2 2  false 0")));

        assertEquals(3, node.path.used.terms("jobs", any -> true).orElseThrow().copies());
    }

    /** Written in format 11. */
    @Test
    void inheritedTermsAreReportedForTheAdoption() {
        LoneNode node = new LoneNode(3, LoneNode.CAUSAL, PurgeFixture.NEVER);
        byte[] stored = HistoryCodec.encode(Map.of("inherited/jobs", "linearizable 1 1 1  false 0"));
        node.<String>results(written -> node.self
                .storage()
                .system()
                .write("used-definitions", stored, Completion.of(written::accept, Assertions::fail)));
        node.restartAfter(0);
        node.run(11_000);
        node.ring(ring -> ring.next().agreeing(AgreedValues.NONE.with(Definitions.ADOPTING.name(), "2")));

        node.receive(1, new DefinitionsRequest(1, node.rings.ring().epoch(), ""));
        node.run(10);

        assertEquals(
                "linearizable 1 1 1  false 0",
                node.peers.last(1, DefinitionsReply.class).used().get("definition/jobs"));
    }
}
