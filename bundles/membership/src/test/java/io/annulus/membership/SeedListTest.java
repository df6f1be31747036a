package io.annulus.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SeedListTest {

    private static final Endpoint LOCAL = new Endpoint("10.0.0.1", 7800);

    private final Map<String, List<String>> known = new TreeMap<>();
    private final List<String> lookups = new ArrayList<>();

    private SeedList seeds(String... written) {
        return new SeedList(
                LOCAL, List.of(written).stream().map(Endpoint::parse).toList(), (host, found) -> {
                    lookups.add(host);
                    if (known.containsKey(host)) {
                        found.onResult(known.get(host));
                    } else {
                        found.onFailure(new IllegalStateException("unknown to the test"));
                    }
                });
    }

    @Test
    void addressesAreNotLookedUp() {
        SeedList seeds = seeds("10.0.0.1:7800", "10.0.0.2:7800", "[::1]:7800");
        seeds.round(1);

        assertEquals(List.of(), lookups);
        assertEquals(seeds.written(), seeds.endpoints());
        assertEquals(Optional.empty(), seeds.problem());
    }

    @Test
    void nameStandsForAllItsAddressesAndForNewOnesLater() {
        known.put("kv.example", List.of("10.0.0.3", "10.0.0.2"));
        SeedList seeds = seeds("kv.example:7801");
        seeds.round(1);
        assertEquals(
                List.of(
                        new Endpoint("kv.example", 7801),
                        new Endpoint("10.0.0.2", 7801),
                        new Endpoint("10.0.0.3", 7801)),
                seeds.endpoints());
        known.put("kv.example", List.of("10.0.0.9"));
        for (int round = 2; round <= 121; round++) {
            seeds.round(round);
        }

        assertEquals(List.of("kv.example", "kv.example"), lookups);
        assertEquals(new Endpoint("10.0.0.9", 7801), seeds.endpoints().get(1));
    }

    @Test
    void anInstanceWithTwoAddressFamiliesIsListedOnce() {
        known.put("kv.example", List.of("10.0.0.1", "fd00:0:0:0:0:0:0:1"));
        known.put("six.example", List.of("fd00:0:0:0:0:0:0:2"));

        assertEquals(
                List.of(LOCAL, new Endpoint("fd00:0:0:0:0:0:0:2", 7800)),
                seeds("kv.example:7800", "six.example:7800").listInstances());
    }

    @Test
    void theKnownInstancesAreListedBesideAnUnknownName() {
        known.put("a.example", List.of("10.0.0.1"));
        SeedList seeds = seeds("a.example:7800", "b.example:7800");

        assertEquals(List.of(), seeds.listInstances());
        assertEquals(List.of(LOCAL), seeds.listKnownInstances());
    }

    @Test
    void unknownNameIsSaidAndTriedAgainSoon() {
        SeedList seeds = seeds("kv.example:7800");
        seeds.round(1);
        String problem = seeds.problem().orElseThrow();
        assertTrue(
                problem.startsWith("seed kv.example:7800 cannot be resolved (unknown to the test); correct the seed"),
                problem);
        known.put("kv.example", List.of("10.0.0.2"));
        for (int round = 2; round <= 21; round++) {
            seeds.round(round);
        }

        assertEquals(Optional.empty(), seeds.problem());
    }

    @Test
    void seedsThatAreAllThisNodeAreSaid() {
        known.put("kv.example", List.of("10.0.0.1"));
        SeedList seeds = seeds("10.0.0.1:7800", "kv.example:7800");
        seeds.round(1);

        assertTrue(seeds.problem().orElseThrow().contains("all refer to this node (10.0.0.1:7800)"));
        assertEquals(Optional.empty(), seeds("10.0.0.1:7800").problem());
    }

    @Test
    void addressOfNobodyIsSaid() {
        assertTrue(seeds("0.0.0.0:7800").problem().orElseThrow().startsWith("seed 0.0.0.0:7800 is a wildcard address"));
    }
}
