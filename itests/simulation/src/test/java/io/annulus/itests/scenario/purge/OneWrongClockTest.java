package io.annulus.itests.scenario.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Context;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that only one node has is deleted by its context, and one of the two writes comes from a wrong clock. */
@Tag("slow")
class OneWrongClockTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 6_000, 30_000);
    private static final WriteOptions ALONE = WriteOptions.acks(1).withSloppy(true);
    private static final int OWNER = 4;
    private static final int STAND_IN = 5;

    private final SimulatedRing store =
            SimulatedRing.of(5).tombstones(PERIODS).limit(Duration.ofMinutes(5)).start();
    private final byte[] key = LongStream.range(0, 100)
            .mapToObj(TestData::key)
            .filter(any ->
                    store.owners(any).indexOf(OWNER) > 0 && !store.owners(any).contains(STAND_IN))
            .findFirst()
            .orElseThrow();

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aDeleteFromAClockThatIsBehindCoversAHint(boolean isCutOff, boolean isByExpiry) {
        store.seconds(6);
        store.isolate(STAND_IN);
        store.seconds(8);
        WriteOptions replacing = ALONE.withContext(put(STAND_IN, ALONE));
        store.node(STAND_IN).crash();
        if (isCutOff) {
            store.isolate(OWNER);
        }
        restartOwner(-86_400);
        if (isByExpiry) {
            put(OWNER, replacing.withTtlMillis(1_000));
        } else {
            store.await(store.keyspace(OWNER).delete(key, replacing));
        }
        store.world.network().heal();
        store.awaitPurge(key);
        store.node(STAND_IN).restart();
        store.seconds(15);

        assertHeldBy(STAND_IN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedOwnerWhoseClockWasAheadBringsNothingBack(boolean bootsCutOff) {
        store.seconds(6);
        if (bootsCutOff) {
            store.isolate(OWNER);
        }
        restartOwner(86_400);
        store.isolate(OWNER);
        store.seconds(8);
        // The delete of an overwrite would take its time, and not be purged.
        Context written = put(OWNER, ALONE.withContext(Context.NONE));
        store.node(OWNER).crash();
        store.world.network().heal();
        store.await(store.keyspace(1).delete(key, WriteOptions.replacing(written)));
        store.change(new RingChange.Remove(store.id(OWNER)));
        store.awaitPurge(key);

        store.node(OWNER).skewWall(Duration.ZERO);
        store.node(OWNER).restart();
        store.seconds(40);

        assertHeldBy(OWNER);
    }

    /** The machine has no battery for its clock, which goes on where it stopped. */
    @Test
    void aDeleteAfterAnUnknownDowntimeCoversAHint() {
        store.seconds(6);
        store.node(OWNER).crash();
        store.seconds(120);
        store.isolate(STAND_IN);
        store.seconds(8);
        Context written = put(STAND_IN, ALONE);
        store.node(STAND_IN).crash();
        store.isolate(OWNER);
        store.node(OWNER).skewWall(Duration.ofSeconds(-128));
        store.node(OWNER).restart();
        store.seconds(8);
        store.await(store.keyspace(OWNER).delete(key, ALONE.withContext(written)));
        store.world.network().heal();
        store.awaitPurge(key);

        store.node(STAND_IN).restart();
        store.seconds(15);

        assertHeldBy(STAND_IN);
    }

    @Test
    void aCorrectClockThatRestartsOutOfTouchKeepsItsTimestamps() {
        store.seconds(6);
        store.node(OWNER).crash();
        store.seconds(20);
        store.isolate(OWNER);
        store.node(OWNER).restart();
        store.seconds(5);
        long millis = store.node(1).time().wallMillis();
        put(OWNER, ALONE);
        store.world.network().heal();
        store.seconds(15);

        ReadResult.Found found =
                (ReadResult.Found) store.await(store.keyspace(1).get(key));
        assertEquals(millis, found.siblings().get(0).writtenMillis(), 100);
    }

    private void restartOwner(int aheadSeconds) {
        store.bootWithSkew(OWNER, Duration.ofSeconds(aheadSeconds));
        store.seconds(8);
    }

    private Context put(int node, WriteOptions options) {
        return store.put(node, key, "value", options).context();
    }

    private void assertHeldBy(int node) {
        assertEquals(List.of(), store.read(1, key, ReadOptions.all()));
        store.annulus(node).releaseHeldHints(true);
        store.until(() -> store.read(1, key, ReadOptions.all()).equals(List.of("value")));
    }
}
