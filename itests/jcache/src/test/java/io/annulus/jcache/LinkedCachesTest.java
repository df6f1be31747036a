package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.region.RegionLink;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link carries the shared keyspace from east to west, where it is read-only. */
class LinkedCachesTest {
    private final SimulatedRegions regions = new SimulatedRegions();
    private final SimulatedRegion east = region("east");
    private final SimulatedRegion west = region("west");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOtherRegionGetsTheEntries(boolean isOlderThanTheLink) {
        Cache<Object, Object> cache = open(east);
        if (isOlderThanTheLink) {
            cache.put("k", 1);
        }
        regions.link(east, west, RegionLink.Direction.SEND);

        cache.put("k", 2);
        west.catchUp(east);

        assertEquals(2, open(west).get("k"));
        assertEquals(2, new CacheRing(west).cache(0).get("k"));
    }

    @Test
    void aCopyIsReadWithoutTheRecordOfAHome() {
        regions.link(east, west, RegionLink.Direction.SEND);

        assertNull(new CacheRing(west).cache(0).get("k"));
        assertNull(open(west).get("k"));
    }

    @Test
    void allProvidersAgreeAfterAPromotion() {
        open(east).put("k", 1);
        regions.link(east, west, RegionLink.Direction.SEND);
        west.catchUp(east);
        Cache<Object, Object> plain = new CacheRing(west).cache(0);
        west.detach(east);
        assertNull(plain.get("k"));
        west.await(west.service().promote("jcache"));

        Cache<Object, Object> separate = open(west);
        separate.put("k", 2);
        plain.remove("k");

        assertNull(separate.get("k"));
    }

    private SimulatedRegion region(String name) {
        return regions.region(name, SimulatedRing.of(3).keyspaces(KeyspaceSettings.ofLinearizable("jcache", 3)));
    }

    private static Cache<Object, Object> open(SimulatedRegion region) {
        return new CacheRing(region).separating(0, 8).createCache("rows", new MutableConfiguration<>());
    }
}
