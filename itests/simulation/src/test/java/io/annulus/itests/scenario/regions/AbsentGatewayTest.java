package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;

import io.annulus.api.region.RegionLink;
import io.annulus.api.region.RegionLink.Direction;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** East purges a key that west still holds, while the node that later is east's gateway is cut off. */
class AbsentGatewayTest {
    private static final int GATEWAY = 4;

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(4));
    private final SimulatedRegion west = rings.region("west", carts(1));

    @BeforeEach
    void purgeWithoutTheGateway() {
        String key = Carts.keyWhere(east, owners -> !owners.contains(GATEWAY));
        rings.link(east, west, Direction.SEND);
        east.put(key, "tea");
        west.catchUp(east);
        east.detach(west);
        west.detach(east);
        east.isolate(GATEWAY);
        east.purge(key);
        rings.world.network().heal();
        rings.seconds(10);
    }

    @Test
    void theDetachedRegionLearnsOfThePurge() {
        assertLearnsOfThePurge(west);
    }

    @Test
    void soDoesARegionThatItHasFilled() {
        SimulatedRegion north = rings.region("north", carts(1));
        rings.link(west, north, Direction.SEND);
        north.catchUp(west);

        assertLearnsOfThePurge(north);
    }

    private void assertLearnsOfThePurge(SimulatedRegion region) {
        east.add(east.linkTo(region).with(Direction.SEND));
        region.add(RegionLink.to("east", List.of(SimulatedLinks.gatewayOf(east.node(GATEWAY))), Set.of(Carts.KEYSPACE))
                .with(Direction.RECEIVE));

        assertHas(region.failToCatchUp(east), "that region east has deleted and purged");
    }
}
