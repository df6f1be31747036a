package io.annulus.itests.scenario.keyspaces;

import static io.annulus.itests.scenario.JobsKeyspace.NAME;
import static io.annulus.itests.scenario.JobsKeyspace.assertAllPresent;
import static io.annulus.itests.scenario.JobsKeyspace.awaitReady;
import static io.annulus.itests.scenario.JobsKeyspace.edit;
import static io.annulus.itests.scenario.JobsKeyspace.putAll;
import static io.annulus.itests.scenario.JobsKeyspace.ringWith;
import static io.annulus.itests.scenario.JobsKeyspace.withProblems;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.itests.scenario.JobsKeyspace;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.support.config.HistoryCodec;
import io.annulus.testkit.wiring.Upkeep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A keyspace that a file declares on some nodes is served by all. */
@Tag("slow")
class DeclaredKeyspaceTest {

    private static final String TTL = "defaultTtlMillis";
    private static final byte[] KEY = bytes("cart");

    private SimulatedRing nodes;

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void allNodesServeItWithTheDeclaredSettings(int level) {
        nodes = ringWith(level, TombstoneConfig.defaults(), 1, "", "", "", "");

        edit(nodes, "mode=linearizable maxValueBytes=100 defaultTtlMillis=3600000", 2);

        awaitInForce("maxValueBytes", "100");
        awaitInForce(TTL, "3600000");
        putAll(nodes, 2);
        edit(nodes, "", 2);
        nodes.change(nodes.joining(4));
        awaitInForce(TTL, "3600000");
        assertAllPresent(nodes);
        assertEquals(List.of(), withProblems(nodes));
    }

    @Test
    void theEditsOfTheOnlyDeclarerReachAllNodes() {
        nodes = ringWith("durability=memory copies=2", "", "");

        edit(nodes, "defaultTtlMillis=1000 feed=true copies=3", 1);

        awaitInForce("durability", "synced");
        awaitInForce(TTL, "1000");
        awaitInForce("feed", "true");
        awaitInForce("copies", "3");
    }

    @Test
    void anEditWaitsForTheOtherDeclarerEvenWhileItsFileIsAway() {
        nodes = ringWith("copies=3", "copies=3", "");
        edit(nodes, "copies=1 durability=memory", 1);
        nodes.seconds(30);
        assertEquals("synced", inForce(3, "durability"));

        edit(nodes, "", 2);
        nodes.seconds(30);

        assertEquals("3", inForce(3, "copies"));
        assertEquals(List.of(1), withProblems(nodes));
    }

    @Test
    void aCallAndACommandKeepWhatTheyDoNotName() {
        nodes = ringWith("defaultTtlMillis=1000", "");

        nodes.await(nodes.annulus(2).createKeyspace(NAME, Map.of()));
        nodes.await(nodes.annulus(2).changeKeyspace(NAME, Map.of("timeoutMillis", "2000")));
        nodes.await(nodes.annulus(2).createKeyspace(NAME, Map.of()));
        assertEquals("1000", inForce(2, TTL));
        edit(nodes, "defaultTtlMillis=5000", 1);

        awaitInForce(TTL, "5000");
        assertEquals("2000", inForce(2, "timeoutMillis"));
    }

    @Test
    void aDroppedKeyspaceStaysDropped() {
        nodes = ringWith("copies=3", "", "");
        putAll(nodes, 2);

        nodes.await(nodes.annulus(3).dropKeyspace(NAME));
        edit(nodes, "copies=3", 1, 2);
        nodes.seconds(10);

        assertTrue(nodes.at(3).keyspace(NAME).isEmpty());
        assertTrue(nodes.refusal(nodes.keyspace(2).put(KEY, KEY)).contains("was dropped"));
    }

    @Test
    void aNodeWithoutTheMergeFunctionIsAReplicaAndLosesNoSibling() {
        nodes = ringWith(FeatureLevel.highest(), TombstoneConfig.defaults(), 1, "merge=cart", "", "");
        nodes.put(1, KEY, "tea", WriteOptions.all());
        nodes.put(2, KEY, "milk", WriteOptions.all());

        nodes.change(nodes.joining(3));

        assertTrue(nodes.holds(3, KEY));
        assertEquals(List.of(), nodes.annulus(3).diagnose());
        String refusal = nodes.refusal(nodes.keyspace(3).update(KEY, values -> Optional.of(values.get(0))));
        assertTrue(refusal.contains("merge function 'cart' is not registered"), refusal);
        assertEquals(List.of("milk", "tea"), nodes.read(3, KEY, ReadOptions.defaults()));
    }

    @Test
    void anEarlierDefinitionTakesNoWritesUntilANodeSuppliesItsSettings() {
        upgradeWithoutFiles("used-definitions", Map.of("definition/" + NAME, "0;causal 1 1 1  false 0"));

        nodes.change(nodes.joining(3));
        assertAllPresent(nodes);
        String refusal = nodes.refusal(nodes.keyspace(3).put(KEY, KEY));
        assertTrue(refusal.contains("does not know the default TTL"), refusal);

        edit(nodes, "copies=1 defaultTtlMillis=3600000", 1);
        awaitInForce(TTL, "3600000");
        putAll(nodes, 3);
    }

    @Test
    void anEarlierDefinitionGetsTheSettingsOfTheLastFile() {
        upgradeWithoutFiles(
                "keyspace-settings",
                Map.of(
                        "jobs/mode",
                        "causal",
                        "jobs/copies",
                        "1",
                        "jobs/reads",
                        "1",
                        "jobs/writes",
                        "1",
                        "jobs/" + TTL,
                        "3600000"));

        awaitInForce(TTL, "3600000");
        putAll(nodes, 3);
    }

    /** Leaves a definition without the other settings, as earlier releases stored it for a file. Node 1 has this system value. */
    private void upgradeWithoutFiles(String name, Map<String, String> value) {
        nodes = ringWith(FeatureLevel.highest(), TombstoneConfig.defaults(), 1, "copies=1", "copies=1", "");
        putAll(nodes, 1);
        nodes.<String>call(1, done -> nodes.node(1).storage().system().write(name, HistoryCodec.encode(value), done));
        nodes.stopAtLevel(2);
        nodes.all().forEach(i -> {
            nodes.at(i).configure(JobsKeyspace.wiring(""), Upkeep.USUAL);
            nodes.node(i).restart();
        });
        nodes.untilAll("the adoption", nodes::serves);
        awaitReady(nodes);
    }

    private void awaitInForce(String key, String value) {
        nodes.untilAll(
                key + " = " + value, i -> nodes.serves(i) && inForce(i, key).equals(value));
    }

    private String inForce(int node, String key) {
        return nodes.keyspace(node).records().configuration().get(key);
    }
}
