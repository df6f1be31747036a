package io.annulus.itests.simulation;

import static io.annulus.itests.simulation.LinkedRings.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.region.RegionLink;
import io.annulus.itests.simulation.LinkedRings.Region;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What catchUp and the lag say when a region returns from a restore or a detachment. */
class RegionReturnTest {
    private final LinkedRings rings = new LinkedRings();
    private final Region east = rings.region("east", 1);
    private final Region west = rings.region("west", 3);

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
    void theLastWriteOfARestoredRegionThatOnlySendsReachesAThirdOne() {
        Region north = rings.region("north", 1);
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
        Region north = rings.region("north", 1);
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
