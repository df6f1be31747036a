package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the last snapshot holds the record of an earlier restore. The other nodes take that record for the one of the second restore. */
class RepeatedRestoreTest {

    @ParameterizedTest
    @ValueSource(longs = {4, 5, 8, 12})
    void votersFollowTheRestoreThatANodeRecordsFromANewAddress(long seed) {
        SimulatedRing nodes = unitRing(seed, 3).start();
        nodes.put(1, "key", "value", WriteOptions.all());
        nodes.backUp();
        nodes.restoreAll();
        nodes.until(() -> nodes.all().allMatch(nodes::serves));
        nodes.backUp();
        nodes.seconds(10);
        nodes.node(3).store().backUp();
        nodes.stop(1, 2, 3);
        // Nodes 1 and 2 must not record the restore before they hear of node 3.
        nodes.world.network().cut(nodes.node(1), nodes.node(2));
        nodes.node(3)
                .moveTo(SimulatedWorld.endpoint(13), nodes.node(3).settings().seeds());

        nodes.restoreAll();
        nodes.seconds(30);

        nodes.all()
                .forEach(i -> assertEquals(nodes.ring(3).epoch(), nodes.ring(i).epoch(), "node " + i));
        assertEquals("value", nodes.get(3, "key"));
    }
}
