package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a restore of all nodes, one snapshot is restored again. The marks in it must not make another node look rolled back. */
class RestoredMarksTest {
    @ParameterizedTest
    @CsvSource({"0, -24, false", "24, 0, false", "0, -24, true"})
    void aClockThatWasWrongAtTheSnapshotOrTheRestoreCostsNoAdmission(
            int hoursAtSnapshot, int hoursAtRestore, boolean restartsAlone) {
        SimulatedRing nodes = unitRing(1, 3).start();
        List<SimulatedNode> all = nodes.world.nodes();
        nodes.node(1).stop();
        nodes.node(1).skewWall(Duration.ofHours(hoursAtSnapshot));
        nodes.start(1);
        for (SimulatedNode node : all) {
            nodes.put(2, node.toString(), "value", WriteOptions.all());
            nodes.seconds(3);
            node.store().backUp();
        }
        if (restartsAlone) {
            // The bound covers only snapshots that are less than a second apart while marks follow the clock.
            nodes.backUp();
        }
        Runnable third = nodes.node(3).store().keepBackup();
        all.forEach(SimulatedNode::stop);
        // Only if all clocks are wrong does the confirmed time go back too.
        all.subList(0, restartsAlone ? 3 : 1).forEach(node -> node.skewWall(Duration.ofHours(hoursAtRestore)));
        for (SimulatedNode node : all) {
            node.restore();
            node.store().declareLatest();
            node.restart();
            if (restartsAlone && node == nodes.node(1)) {
                nodes.seconds(3);
                nodes.stopAndStart(1);
            }
        }
        nodes.awaitSteady();
        nodes.put(2, "later", "value", WriteOptions.all());
        nodes.seconds(3);

        nodes.node(3).stop();
        third.run();
        nodes.node(3).restore();
        nodes.node(3).restart();
        nodes.seconds(3);

        assertEquals(Standing.OWNER, nodes.standing(1));
    }
}
