package io.annulus.itests.scenario.regions;

import static io.annulus.itests.scenario.regions.Carts.KEYSPACE;
import static io.annulus.itests.scenario.regions.Carts.assertHas;
import static io.annulus.itests.scenario.regions.Carts.carts;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The receiver has W = N, so a read of any one owner claims an overlap. */
class RegionQuorumTest {
    private static final Duration LATE = Duration.ofMinutes(3);

    private final SimulatedRegions rings = new SimulatedRegions();
    private final SimulatedRegion east = rings.region("east", carts(1));
    private final SimulatedRegion west = rings.region("west", carts(3));

    @BeforeEach
    void link() {
        west.change(new RingChange.Alter(new KeyspaceQuorum(KEYSPACE, 3, 1, 3)));
        rings.link(east, west);
        west.catchUp(east);
    }

    @Test
    void waitsLastUntilAnOwnerThatWasDownHasTheWrite() {
        west.node(3).crash();
        rings.seconds(10);
        assertWaitsUntil(west.node(3)::restart);
    }

    @Test
    void aFullOwnerHoldsUpTheWaitsButNotTheBacklog() {
        west.node(3).store().setFull(true);
        assertWaitsUntil(() -> west.node(3).store().setFull(false));
    }

    @Test
    void aShortFailureOfOneOwnerCostsNoFullSync() {
        long synced = east.status(west).lastSyncMillis();
        west.node(3).store().setFull(true);
        east.put("cart", "tea");
        rings.seconds(2);
        west.node(3).store().setFull(false);
        rings.seconds(3);

        assertEquals(0, east.status(west).lagMillis());
        assertEquals(synced, east.status(west).lastSyncMillis());
    }

    private void assertWaitsUntil(Runnable endFault) {
        byte[] key = bytes("cart");
        CompletableFuture<String> write = east.service()
                .awaitWrite("west", KEYSPACE, key, east.put("cart", "tea"), LATE)
                .toCompletableFuture();
        CompletableFuture<String> all = west.service().catchUp("east", LATE).toCompletableFuture();
        rings.seconds(30);

        assertFalse(write.isDone() || all.isDone());
        assertTrue(west.holds(1, key) && west.holds(2, key));
        assertEquals(0, east.status(west).lagBytes());
        assertTrue(east.status(west).lagMillis() > 0);
        assertHas(east.status(west).problem(), "[west3]");

        endFault.run();
        rings.until(() -> write.isDone() || all.isDone());
        assertTrue(west.holds(3, key));
        rings.await(write);
        rings.await(all);
    }
}
