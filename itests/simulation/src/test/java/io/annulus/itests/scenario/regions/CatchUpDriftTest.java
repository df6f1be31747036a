package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Catching up while the monotonic clocks of two regions run at different rates. */
class CatchUpDriftTest {
    private final SimulatedRegions rings = new SimulatedRegions();

    @ParameterizedTest
    @CsvSource({"0, 10", "0, 100", "-100, 0", "-100, 100", "100, -100"})
    void aWaitEndsOnlyWhenTheWriteHasArrived(int senderPermille, int receiverPermille) {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion west = rings.region("west", carts(3));
        rings.link(east, west);
        west.catchUp(east);
        rings.seconds(30);
        east.node(1).drift(senderPermille);
        west.nodes().forEach(node -> node.node().drift(receiverPermille));
        west.nodes().forEach(node -> node.node().store().setFull(true));
        east.put("cart", "tea");

        CompletableFuture<?> waiting =
                west.service().catchUp("east", Duration.ofMinutes(3)).toCompletableFuture();
        rings.seconds(60);

        assertFalse(waiting.isDone());
        west.nodes().forEach(node -> node.node().store().setFull(false));
        rings.await(waiting);
        assertEquals(Set.of("tea"), west.get("cart"));
    }
}
