package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;

import io.annulus.api.region.RegionLink;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A purge under clocks that were ahead has left a time that already covers later deletes. */
class FuturePurgeTest {
    private final SimulatedRegions rings = new SimulatedRegions();

    /** The later delete comes just before that time. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "false, 62"})
    void aDetachedRegionNoticesALaterPurge(boolean hasThirdRegion, int secondsLater) {
        SimulatedRegion east = rings.region("east", carts(1));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west, RegionLink.Direction.SEND);
        if (hasThirdRegion) {
            rings.link(east, rings.region("north", carts(1)), RegionLink.Direction.SEND);
        }
        east.put("kept", "old");
        rings.world.nodes().forEach(node -> node.skewWall(Duration.ofSeconds(100)));
        rings.seconds(8);
        east.put("early", "old");
        east.purge("early");
        rings.world.nodes().forEach(node -> node.skewWall(Duration.ZERO));
        rings.seconds(8);
        east.detach(west);
        rings.seconds(secondsLater);
        east.delete("kept");

        assertPurgeIsNoticed(east, west, "kept");
    }

    @Test
    void alsoIfItsLeaderHasMissedThatTime() {
        SimulatedRegion east = rings.region("east", carts(4));
        SimulatedRegion west = rings.region("west", carts(1));
        rings.link(east, west, RegionLink.Direction.SEND);
        String early = Carts.keyWhere(east, owners -> !owners.contains(4));
        String kept = Carts.keyWhere(east, owners -> owners.get(0) == 4);
        east.put(kept, "old");
        east.put("first", "old");
        east.purge("first");
        rings.world.nodes().forEach(node -> node.skewWall(Duration.ofSeconds(300)));
        rings.seconds(8);
        east.put(early, "old");
        east.isolate(4);
        east.purge(early);
        rings.world.nodes().forEach(node -> node.skewWall(Duration.ZERO));
        rings.seconds(8);
        east.detach(west);
        east.delete(kept);
        rings.seconds(25);
        rings.world.network().heal();

        assertPurgeIsNoticed(east, west, kept);
    }

    private void assertPurgeIsNoticed(SimulatedRegion east, SimulatedRegion west, String key) {
        east.until("the purge", () -> east.hasPurged(key));

        east.add(east.linkTo(west).with(RegionLink.Direction.SEND));
        rings.seconds(5);

        assertHas(west.failToCatchUp(east), "has deleted and purged without this region");
    }
}
