package io.annulus.itests.scenario.ring;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.NodeReport;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.UpgradeStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.map.MapHost;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.NodeVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feature levels on whole nodes. An old node announces level 4, as the previous release does. */
class FeatureLevelTest {

    private static final int HIGHEST = FeatureLevel.highest();

    private final Set<NodeId> old = new HashSet<>();
    private SimulatedRing nodes;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void newClusterStartsAtTheHighestLevel(int founders) {
        found(founders);

        assertEquals(HIGHEST, nodes.ring(founders).featureLevel());
        assertEquals(founders == 1 ? 2 : 1, nodes.ring(founders).epoch(), "only a lone founder votes on its keyspaces");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void oneOldFounderKeepsTheClusterAtItsLevel(int founder) {
        found(3, founder);

        assertEquals(FeatureLevel.FOURTH, nodes.ring(1).featureLevel());
    }

    @Test
    void commitIsRefusedWhileAMemberIsOld() {
        found(3, 3);

        UpgradeStatus status = nodes.await(nodes.topology(1).upgradeStatus());
        String refusal = nodes.refusal(nodes.topology(1).commitUpgrade());

        assertEquals(Map.of(nodes.id(1), HIGHEST, nodes.id(2), HIGHEST, nodes.id(3), 4), status.supported());
        assertEquals(List.of("n3 supports only level 4: upgrade it."), status.obstacles());
        assertEquals("The feature level stays at 4. n3 supports only level 4: upgrade it.", refusal);
        assertEquals(4, nodes.ring(1).featureLevel());
    }

    @Test
    void commitIsRefusedWhileAMemberIsDown() {
        found(3, 3);
        upgrade(3);
        nodes.await(nodes.topology(1).upgradeStatus());
        nodes.node(3).kill();

        nodes.seconds(10);

        assertTrue(nodes.refusal(nodes.topology(1).commitUpgrade()).contains("n3 did not answer"));
        assertTrue(nodes.refusal(nodes.topology(1).commitUpgrade(true)).contains("n3 did not answer"));
    }

    @Test
    void commitIsRefusedWhileAnOldNodeOutsideTheRingRuns() {
        found(3, 3, 4);
        upgrade(3);
        nodes.add();
        nodes.awaitSteady();

        assertTrue(nodes.refusal(nodes.topology(1).commitUpgrade()).contains("n4 supports only level 4"));
    }

    @Test
    void raisedLevelReachesAllNodesAndOutlastsRestartsAndRingChanges() {
        found(3, 1, 2, 3);
        nodes.put(1, "key", "value", WriteOptions.quorum());
        List.of(1, 2, 3).forEach(this::upgrade);
        assertEquals(4, nodes.ring(1).featureLevel());

        CompletionStage<UpgradeStatus> rival = nodes.topology(3).commitUpgrade();
        assertEquals(HIGHEST, nodes.await(nodes.topology(2).commitUpgrade()).level());
        assertEquals(HIGHEST, nodes.await(rival).level());
        List.of(1, 2, 3).forEach(this::upgrade);
        nodes.grow();

        assertEquals(4, nodes.ring(4).members().size());
        assertEquals(HIGHEST, nodes.ring(4).featureLevel());
        assertEquals("value", nodes.get(4, "key"));
    }

    /** Below it, a put that one node took alone would outlast a later removal. */
    @Test
    void aMapNeedsLevelFive() {
        found(3, 3);
        upgrade(3);
        MapHost host = ((MapHost.Source) nodes.annulus(1)).mapHost();
        Supplier<CompletionStage<Void>> create = () -> host.create("carts", Map.of("mode", "causal"), "types");

        assertTrue(nodes.refusal(create.get()).contains("kv:upgrade --commit"));
        assertTrue(nodes.refusal(host.adopt(nodes.keyspaceName(), "types")).contains("kv:upgrade --commit"));
        assertTrue(host.find("carts").isEmpty());

        nodes.await(nodes.topology(1).commitUpgrade());
        nodes.await(create.get());
        assertTrue(host.find("carts").isPresent());
    }

    @Test
    void secondCommitChangesNothing() {
        found(3);

        assertEquals(HIGHEST, nodes.await(nodes.topology(1).commitUpgrade()).level());
        assertEquals(1, nodes.ring(1).epoch());
    }

    @Test
    void oldNodeCannotJoinARaisedCluster() {
        found(3, 4);
        nodes.add();
        nodes.awaitSteady();
        nodes.await(nodes.topology(1).add(nodes.joining(4)));

        assertTrue(nodes.refusal(nodes.topology(1).commit(true)).startsWith("n4 supports feature level 4"));
    }

    @Test
    void reportsCarryTheVersion() {
        found(2);

        NodeVersion version =
                NodeVersion.of(nodes.await(nodes.annulus(1).reports(1_000)).get(nodes.id(2)));

        assertEquals(HIGHEST, version.featureLevel());
        assertTrue(version.version().matches("\\d+\\.\\d+\\.\\d+.*"), version.version());
        assertEquals(1, NodeVersion.of(new NodeReport(Map.of(), Map.of())).featureLevel());
    }

    private void found(int founders, int... oldNodes) {
        for (int i : oldNodes) {
            old.add(new NodeId("n" + i));
        }
        nodes = unitRing(founders, founders)
                .featureLevel(node -> old.contains(node.settings().node()) ? FeatureLevel.FOURTH : HIGHEST)
                .start();
    }

    private void upgrade(int i) {
        old.remove(nodes.id(i));
        nodes.node(i).stop();
        nodes.until(() -> !nodes.node(i).isRunning());
        nodes.start(i);
    }
}
