package io.annulus.itests.scenario.plain;

import static io.annulus.rig.sim.TestData.bytes;
import static io.annulus.rig.sim.TestData.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.Context;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.spi.ring.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both sides of a partition write one key. */
@Tag("slow")
class PartitionedWritesTest {
    private static final String KEY = "key";

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aDeleteWinsOverAnEarlierPutThatItCouldNotSee(long seed) {
        PlainRing ring = PlainRing.of(5, seed);
        List<Integer> owners = ring.owners(KEY);
        ring.put(owners.get(0), KEY, "old");
        ring.cutOff(List.of(owners.get(2), ring.nodes().except(owners).get(0)));

        ring.put(owners.get(2), KEY, "new");
        ring.nodes().seconds(30);
        ring.delete(owners.get(0), KEY);
        ring.settle();

        assertEquals(Optional.empty(), ring.get(1, KEY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLaterPutWinsAndBothAreKept(long seed) {
        PlainRing ring = PlainRing.of(5, seed);
        List<Integer> owners = ring.owners(KEY);
        ring.cutOff(owners.subList(0, 2));

        ring.put(owners.get(0), KEY, "left");
        ring.nodes().seconds(1);
        ring.put(owners.get(2), KEY, "right");
        ring.settle();

        assertEquals(Optional.of("right"), ring.get(1, KEY));
        assertEquals(List.of("left", "right"), texts(ring.read(1, KEY).values()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void putsThatAreBasedOnOneReadAreAConflict(boolean hadValue) {
        PlainRing ring = PlainRing.of(5, 1);
        List<Integer> owners = ring.owners(KEY);
        if (hadValue) {
            ring.put(1, KEY, "old");
        }
        WriteOptions replacing = WriteOptions.replacing(ring.read(1, KEY).context());
        ring.cutOff(owners.subList(0, 2));

        ring.nodes().put(owners.get(0), bytes(KEY), "left", replacing);
        ring.nodes().put(owners.get(2), bytes(KEY), "right", replacing);
        ring.settle();

        ReadResult result = ring.read(1, KEY);
        assertThrows(IllegalStateException.class, result::value);
        assertEquals(List.of("left", "right"), texts(result.values()));
    }

    @Test
    void duringARollingUpgradeTheReceiptSaysThatAnOverwriteHasReadNoQuorum() {
        PlainRing ring = new PlainRing(
                SimulatedRing.of(3).featureLevel(FeatureLevel.FOURTH).start());
        assertEquals(
                0,
                ring.nodes().put(1, KEY, "old", WriteOptions.acks(1)).receipt().fallbacks());
        ring.cutOff(List.of(1));

        assertEquals(
                1,
                ring.nodes().put(1, KEY, "new", WriteOptions.acks(1)).receipt().fallbacks());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aPutThatWaitsForASilentOwnerAsksTheOneThatReturns(long seed) {
        PlainRing ring = PlainRing.of(3, seed);
        SimulatedRing nodes = ring.nodes();
        ring.kill(List.of(3));
        nodes.node(2).pause(Duration.ofMinutes(1));
        CompletableFuture<WriteResult> put = nodes.keyspace(1)
                .put(
                        bytes("key"),
                        bytes("value"),
                        WriteOptions.acks(2).withContext(Context.NONE).withTimeoutMillis(10_000))
                .toCompletableFuture();
        nodes.seconds(1);
        assertFalse(put.isDone());

        nodes.node(3).restart();

        assertEquals(2, nodes.await(put).receipt().received());
    }
}
