package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An expired value passes the check of old data, so it says nothing about the purges of its key. */
class RegionExpiredValueTest {
    private final KeyspaceSettings latest = KeyspaceSettings.of(KEYSPACE, KeyspaceMode.LAST_WRITE_WINS, 1);
    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1, latest));
    private final SimulatedRegion west = rings.region("west", carts(1, latest));
    private final SimulatedRegion north = rings.region("north", carts(1, latest));

    @Test
    void aDeletedValueDoesNotReturnAfterAnExpiredOne() {
        rings.link(east, west);
        rings.link(east, north);
        east.put(1, "cart", "tea", WriteOptions.quorum().withTtlMillis(10_000));
        north.catchUp(east);
        east.detach(north);
        east.put("cart", "milk");
        west.catchUp(east);
        east.detach(west);
        east.purge("cart");

        east.add(east.linkTo(north));
        rings.until(() -> east.holds(1, bytes("cart")));
        east.add(east.linkTo(west));
        rings.seconds(20);

        assertEquals(Set.of(), east.get("cart"));
        assertHas(west.status(east).problem(), "has old values");
    }
}
