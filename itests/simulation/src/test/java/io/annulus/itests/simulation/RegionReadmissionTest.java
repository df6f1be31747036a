package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Topology;
import io.annulus.simulator.SimulatedNode;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A member that is being rebuilt is an old and a new owner at once, so it alone can acknowledge a write with W = 1. */
class RegionReadmissionTest {

    private final LinkedRings rings = new LinkedRings();
    private final LinkedRings.Region east = rings.region("east", 3);
    private final LinkedRings.Region west = rings.region("west", 1);

    @Test
    void noRegionCatchesUpUntilThatMemberSendsAgain() {
        rings.link(east, west);
        SimulatedNode node = east.node(2);
        node.crash();
        node.store().wipe();
        node.restart();
        rings.seconds(5);
        east.commit(new RingChange.Replace(
                east.id(2),
                new RingMember(
                        east.id(2),
                        node.settings().endpoint(),
                        node.storage().identity().storeId(),
                        node.settings().rack(),
                        100)));
        Topology topology = east.nodes.get(0).topology().orElseThrow();
        long job = east.ring().movement().orElseThrow().id();
        rings.await(topology.pause(job, true));
        rings.seconds(5);
        assertEquals(
                Standing.JOINING,
                east.nodes.get(2).annulus().orElseThrow().ring().standing());
        east.put("cart", "tea");

        LinkedRings.assertHas(west.failToCatchUp(east), "topology change");

        rings.await(topology.pause(job, false));
        west.catchUp(east);
        assertEquals(Set.of("tea"), west.get("cart"));
    }
}
