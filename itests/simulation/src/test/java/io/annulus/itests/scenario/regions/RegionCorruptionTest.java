package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.carts;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The only two owners in the receiver that have a write lose it to corruption, without a restart. */
class RegionCorruptionTest {

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1));
    private final SimulatedRegion west = rings.region("west", carts(3));
    private final byte[] key = bytes("cart");

    @BeforeEach
    void loseAConfirmedWrite() {
        rings.link(east, west);
        west.catchUp(east);
        west.node(1).store().setFull(true);
        east.put("cart", "tea");
        west.catchUp(east);
        for (int i : List.of(2, 3)) {
            assertTrue(west.node(i).store().corruptRecords(0));
            west.node(i).run(() -> west.node(i).storage().integrity().verifyAnew(Integer.MAX_VALUE));
        }
        west.node(1).store().setFull(false);
        rings.until(() -> west.all()
                .allMatch(i -> west.node(i).storage().integrity().quarantined().isEmpty()));
    }

    @Test
    void catchingUpWaitsUntilTheWriteIsBack() {
        west.catchUp(east);
        assertTrue(holders() >= 2);
    }

    @Test
    void theWriteReturnsUnasked() {
        rings.seconds(20);
        assertEquals(3, holders());
    }

    private long holders() {
        return west.all().filter(i -> west.holds(i, key)).count();
    }
}
