package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.region.RegionLink;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What catchUp and the lag say when a region returns from a restore or a detachment. */
class RegionReturnTest {
    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1));
    private final SimulatedRegion west = rings.region("west", carts(3));

    @BeforeEach
    void share() {
        rings.link(east, west);
        east.put("gone", "tea");
        west.catchUp(east);
    }

    @Test
    void theLagOfARestoredRegionIsNotZeroUntilTheValueIsGone() {
        west.backUp();
        east.purge("gone");
        west.restore(true);
        rings.seconds(15);

        assertTrue(east.status(west).lagMillis() > 5_000);

        west.delete("gone");
        rings.until(() -> east.status(west).lagMillis() == 0);
    }

    @Test
    void theLagIsNotZeroIfTheOtherRegionWasRestoredBehindACut() {
        west.backUp();
        east.put("last", "salt");
        west.catchUp(east);
        rings.until(() -> east.status(west).lagMillis() == 0);

        rings.cut(east, west);
        west.restore(true);

        assertTrue(east.status(west).lagMillis() > 0);
        Carts.assertHas(east.status(west).problem(), "no gateway there has replied to east1");
        rings.links.heal();
        rings.until(() -> east.status(west).lagMillis() == 0
                && east.status(west).problem().isEmpty());
        assertEquals(Set.of("salt"), west.get("last"));
    }

    @Test
    void theLastWriteOfARestoredRegionThatOnlySendsReachesAThirdOne() {
        SimulatedRegion north = rings.region("north", carts(1));
        rings.link(north, east, RegionLink.Direction.SEND);
        rings.link(north, west, RegionLink.Direction.SEND);
        east.catchUp(west);
        north.backUp();
        rings.cut(north, east);
        north.put("last", "salt");
        west.catchUp(north);

        north.restore(true);

        rings.until(() -> east.get("last").equals(Set.of("salt")));
    }

    @Test
    void theLastWriteOfARestoredRegionReachesAThirdOne() {
        SimulatedRegion north = rings.region("north", carts(1));
        rings.link(east, north);
        rings.link(west, north);
        north.catchUp(west);
        east.backUp();
        rings.cut(east, north);
        east.put("last", "salt");
        west.catchUp(east);

        east.restore(true);
        east.catchUp(west);
        north.catchUp(west);

        assertEquals(Set.of("salt"), north.get("last"));
    }

    @Test
    void aLaterPurgeOfItsOwnDoesNotHideTheOneThatItMissed() {
        east.detach(west);
        west.detach(east);
        east.purge("gone");
        west.put("own", "salt");
        west.purge("own");
        rings.link(east, west);

        assertHas(west.failToCatchUp(east), "purged without this region");
        assertNotEquals(0, east.status(west).lagMillis());

        west.delete("gone");
        rings.until(() -> east.status(west).lagMillis() == 0);
        west.catchUp(east);
        east.catchUp(west);
        assertEquals(Set.of(), east.get("gone"));
    }
}
