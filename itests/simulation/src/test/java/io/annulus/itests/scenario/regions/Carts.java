package io.annulus.itests.scenario.regions;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Regions that share one of two keyspaces, and purge tombstones within a minute. */
final class Carts {

    static final String KEYSPACE = "carts";

    private Carts() {}

    static RingSetup carts(int nodes) {
        return carts(nodes, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, Math.min(3, nodes)));
    }

    static RingSetup carts(int nodes, KeyspaceSettings shared) {
        return SimulatedRing.of(nodes)
                .keyspaces(shared, KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, shared.copies()))
                .tombstones(new TombstoneConfig(20_000, 6_000, Integer.MAX_VALUE));
    }

    /** Adds a sibling. Unlike an overwrite it leaves no ranks, so a region below feature level 5 can store it. */
    static void add(SimulatedRing region, String key, String value) {
        region.put(1, key, value, WriteOptions.replacing(Context.NONE));
    }

    static String keyWhere(SimulatedRing region, Predicate<List<Integer>> owners) {
        return IntStream.range(0, 10_000)
                .mapToObj(i -> "k" + i)
                .filter(key -> owners.test(region.owners(bytes(key))))
                .findFirst()
                .orElseThrow();
    }

    static void assertHas(String message, String text) {
        assertTrue(message.contains(text), message);
    }
}
