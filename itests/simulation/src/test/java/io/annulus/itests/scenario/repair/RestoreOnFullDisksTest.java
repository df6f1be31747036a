package io.annulus.itests.scenario.repair;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.consensus.CopyMark;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first writes after a restore fail. A later start must still know of the restore. */
class RestoreOnFullDisksTest {

    /** Without the mark, nodes would grant leases while holders from before the restore still have theirs. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theMarkOfTheCopyOutlastsARestart(long seed) {
        SimulatedRing nodes = unitRing(seed, 3).start();
        nodes.backUp();
        restoreOnFullDisks(nodes);

        nodes.powerCycleAll();

        assertEquals(
                Optional.of(true),
                CopyMark.read(nodes.node(1).storage().system()).map(CopyMark::isRestore));
    }

    /** Restores nodes 1 to 3, whose disks have room again after 5 s. Their start has failed, so they serve only after another one. */
    static void restoreOnFullDisks(SimulatedRing nodes) {
        nodes.stop(1, 2, 3);
        for (int i = 1; i <= 3; i++) {
            nodes.node(i).restore();
            nodes.node(i).store().declareLatest();
            nodes.node(i).store().setFull(true);
            nodes.node(i).restart();
        }
        nodes.seconds(5);
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).store().setFull(false));
        nodes.seconds(5);
    }
}
