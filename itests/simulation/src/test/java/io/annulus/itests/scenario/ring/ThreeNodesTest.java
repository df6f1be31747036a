package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import org.junit.jupiter.api.Test;

class ThreeNodesTest {

    @Test
    void aNodeGetsTheWriteThatItMissed() {
        SimulatedRing ring = SimulatedRing.of(3).start();
        ring.node(3).crash();
        ring.put(1, "cart", "tea", WriteOptions.quorum());

        ring.restart(3);

        ring.until("the write to reach node 3", () -> ring.holds(3, bytes("cart")));
        assertEquals("tea", ring.get(3, "cart"));
    }
}
