package io.annulus.itests.scenario.plain;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteResult;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.DiskSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The three owners of a key are all up, but do not keep in step. */
class SlowOwnersTest {
    private static final String KEY = "key";

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aDeleteCoversAPutThatOnlyPausedOwnersHold(long seed) {
        PlainRing ring = PlainRing.of(3, seed);
        SimulatedRing nodes = ring.nodes();
        List<Integer> owners = ring.owners(KEY);
        ring.put(owners.get(0), KEY, "old");
        nodes.seconds(1);
        nodes.isolate(owners.get(0));
        ring.put(owners.get(2), KEY, "new");
        nodes.world.runFor(Duration.ofMillis(100));
        nodes.world.network().heal();

        owners.subList(1, 3).forEach(i -> nodes.node(i).pause(Duration.ofSeconds(2)));
        ring.delete(owners.get(0), KEY);
        ring.settle();

        assertEquals(Optional.empty(), ring.get(1, KEY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void getsNeverGoBackWhileAPutReachesTheDisksOneByOne(long seed) {
        PlainRing ring = PlainRing.of(3, seed);
        SimulatedRing nodes = ring.nodes();
        ring.put(1, KEY, "0");
        nodes.all().forEach(i -> nodes.node(i).disk().set(new DiskSettings(500_000, 10_000_000, 100_000, 65_536)));
        int gets = 0;
        int newest = 0;

        for (int value = 1; value <= 1_000; value++) {
            CompletableFuture<WriteResult> put =
                    nodes.keyspace(1).put(bytes(KEY), bytes("" + value)).toCompletableFuture();
            while (!put.isDone()) {
                int seen = Integer.parseInt(ring.get(1 + gets++ % 3, KEY).orElseThrow());
                assertTrue(seen >= newest, "get " + gets + " returned " + seen + " after " + newest);
                newest = seen;
            }
            put.join();
        }
    }
}
