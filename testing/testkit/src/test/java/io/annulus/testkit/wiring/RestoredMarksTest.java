package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a restore of all nodes, one snapshot is restored again. The marks in it must not make another node look rolled back. */
class RestoredMarksTest {
    @ParameterizedTest
    @CsvSource({"0, -24", "24, 0"})
    void aClockThatWasWrongAtTheSnapshotOrTheRestoreCostsNoAdmission(int hoursAtSnapshot, int hoursAtRestore) {
        WholeNodes nodes = new WholeNodes(1, 3, Seams.NONE);
        List<SimulatedNode> all = nodes.world.nodes();
        nodes.node(1).stop();
        nodes.node(1).skewWall(Duration.ofHours(hoursAtSnapshot));
        nodes.node(1).restart();
        nodes.awaitAllUp();
        for (SimulatedNode node : all) {
            nodes.put(2, node.toString(), "value", WriteOptions.all());
            nodes.world.runFor(Duration.ofSeconds(3));
            node.store().backUp();
        }
        Runnable third = nodes.node(3).store().keepBackup();
        all.forEach(SimulatedNode::stop);
        nodes.node(1).skewWall(Duration.ofHours(hoursAtRestore));
        for (SimulatedNode node : all) {
            node.restore();
            node.store().declareLatest();
            node.restart();
        }
        nodes.awaitAllUp();
        nodes.put(2, "later", "value", WriteOptions.all());
        nodes.world.runFor(Duration.ofSeconds(3));

        nodes.node(3).stop();
        third.run();
        nodes.node(3).restore();
        nodes.node(3).restart();
        nodes.world.runFor(Duration.ofSeconds(3));

        assertEquals(Standing.OWNER, nodes.annulus(1).ring().standing());
    }
}
