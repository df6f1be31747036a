package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.RingState;
import io.annulus.simulator.SimulatedWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Votes on definitions do not hide that a cluster may have been founded in two parts. */
class TwoFoundingsTest {

    private final SimulatedWorld world = new SimulatedWorld(1);

    @Test
    void twoNewClustersThatMeetAreInConflictWhateverTheirEpochs() {
        SimulatedAnnulus one = start(1, 1);
        SimulatedAnnulus two = start(2, 2);
        world.runFor(Duration.ofSeconds(2));
        two.annulus().orElseThrow().createKeyspace("more", Map.of());
        world.runFor(Duration.ofSeconds(2));
        assertNotEquals(
                stateOf(one).ring().orElseThrow().epoch(),
                stateOf(two).ring().orElseThrow().epoch());

        start(3, 1, 2);

        assertTrue(world.runUntil(
                () -> Stream.of(one, two).allMatch(node -> stateOf(node).standing() == RingState.Standing.CONFLICT),
                Duration.ofSeconds(60)));
    }

    private SimulatedAnnulus start(int number, int... seeds) {
        NodeSettings settings = new NodeSettings(
                new NodeId("n" + number),
                SimulatedWorld.endpoint(number),
                "r1",
                1,
                IntStream.of(seeds).mapToObj(SimulatedWorld::endpoint).toList(),
                Path.of("/simulated/n" + number));
        return new SimulatedAnnulus(
                world.addNode(settings), List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)), Seams.NONE);
    }

    private static RingState stateOf(SimulatedAnnulus node) {
        return node.annulus().orElseThrow().ring();
    }
}
