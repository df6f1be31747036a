package io.annulus.itests.general;

import io.annulus.api.ring.RingState.Standing;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;

/** Restores one member with {@code --all-nodes} by mistake. That must cost no more than the loss of its disk. */
record PartialRestores(Stage stage, Clients clients, NodeWork nodes, RingWork rings, Weather weather)
        implements Procedure {

    @Override
    public boolean step(Region region) {
        // Only a member that it meets can contradict the restored node.
        weather.calm();
        if (!rings.awaitSoundRing(region)) {
            return false;
        }
        SimulatedAnnulus node =
                region.node(stage.anyOf(region.ring().orElseThrow().members()).node());
        node.node().store().backUp();
        clients.wake();
        stage.pause(100, 2_000);
        stage.note("OPERATOR restores only " + node.node() + " with --all-nodes");
        node.node().stop();
        node.node().restore();
        node.node().store().declareLatest();
        region.lose(node.node().toString());
        nodes.start(region, node);
        clients.wake();
        if (!stage.poll(
                () -> node.annulus()
                        .filter(annulus -> annulus.ring().standing() != Standing.OWNER)
                        .isPresent(),
                Duration.ofSeconds(5))) {
            stage.violation("refusals", node.node() + " counts beside members that were not restored");
        }
        return true;
    }
}
