package io.annulus.itests.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Upkeep;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that only one node has is deleted by its context, and one of the two writes comes from a wrong clock. */
class OneWrongClockTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 6_000, 30_000);
    private static final WriteOptions ALONE = WriteOptions.acks(1).withSloppy(true);
    private static final int OWNER = 3;
    private static final int STAND_IN = 4;

    private final ScaleWorld store = new ScaleWorld(
            SEED,
            5,
            StoreKind.MAP,
            ScaleWorld.with(KeyspaceMode.CAUSAL, new Upkeep(RepairConfig.defaults(), PERIODS, 0)));
    private final byte[] key = LongStream.range(0, 100)
            .mapToObj(ScaleWorld::key)
            .filter(any ->
                    store.owners(any).indexOf(OWNER) > 0 && !store.owners(any).contains(STAND_IN))
            .findFirst()
            .orElseThrow();

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aDeleteFromAClockThatIsBehindCoversAHint(boolean isCutOff, boolean isByExpiry) {
        run(6);
        store.world.network().isolate(store.node(STAND_IN));
        run(8);
        WriteOptions replacing = ALONE.withContext(put(STAND_IN, ALONE));
        store.node(STAND_IN).crash();
        if (isCutOff) {
            store.world.network().isolate(store.node(OWNER));
        }
        restartOwner(-86_400);
        if (isByExpiry) {
            put(OWNER, replacing.withTtlMillis(1_000));
        } else {
            store.await(store.keyspace(OWNER).delete(key, replacing));
        }
        store.world.network().heal();
        awaitPurge();
        store.node(STAND_IN).restart();
        run(15);

        assertHeldBy(STAND_IN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedOwnerWhoseClockWasAheadBringsNothingBack(boolean bootsCutOff) {
        run(6);
        if (bootsCutOff) {
            store.world.network().isolate(store.node(OWNER));
        }
        restartOwner(86_400);
        store.world.network().isolate(store.node(OWNER));
        run(8);
        Context written = put(OWNER, ALONE);
        store.node(OWNER).crash();
        store.world.network().heal();
        store.await(store.keyspace(0).delete(key, WriteOptions.replacing(written)));
        store.change(new RingChange.Remove(store.node(OWNER).settings().node()));
        awaitPurge();

        store.node(OWNER).skewWall(Duration.ZERO);
        store.node(OWNER).restart();
        run(40);

        assertHeldBy(OWNER);
    }

    /** The machine has no battery for its clock, which goes on where it stopped. */
    @Test
    void aDeleteAfterAnUnknownDowntimeCoversAHint() {
        run(6);
        store.node(OWNER).crash();
        run(120);
        store.world.network().isolate(store.node(STAND_IN));
        run(8);
        Context written = put(STAND_IN, ALONE);
        store.node(STAND_IN).crash();
        store.world.network().isolate(store.node(OWNER));
        store.node(OWNER).skewWall(Duration.ofSeconds(-128));
        store.node(OWNER).restart();
        run(8);
        store.await(store.keyspace(OWNER).delete(key, ALONE.withContext(written)));
        store.world.network().heal();
        awaitPurge();

        store.node(STAND_IN).restart();
        run(15);

        assertHeldBy(STAND_IN);
    }

    @Test
    void aCorrectClockThatRestartsOutOfTouchKeepsItsTimestamps() {
        run(6);
        store.node(OWNER).crash();
        run(20);
        store.world.network().isolate(store.node(OWNER));
        store.node(OWNER).restart();
        run(5);
        long millis = store.node(0).time().wallMillis();
        put(OWNER, ALONE);
        store.world.network().heal();
        run(15);

        ReadResult.Found found =
                (ReadResult.Found) store.await(store.keyspace(0).get(key));
        assertEquals(millis, found.siblings().get(0).writtenMillis(), 100);
    }

    private void restartOwner(int aheadSeconds) {
        store.node(OWNER).crash();
        store.node(OWNER).skewWall(Duration.ofSeconds(aheadSeconds));
        store.node(OWNER).restart();
        run(8);
    }

    private Context put(int node, WriteOptions options) {
        return store.await(store.keyspace(node).put(key, "value".getBytes(UTF_8), options))
                .context();
    }

    private void awaitPurge() {
        await(() -> store.owners(key).stream().noneMatch(owner -> store.holds(owner, key)));
    }

    private void assertHeldBy(int node) {
        assertEquals(List.of(), read());
        store.annulus(node).releaseHeldHints(true);
        await(() -> read().equals(List.of("value")));
    }

    private List<String> read() {
        return store.await(store.keyspace(0).get(key, ReadOptions.all())).values().stream()
                .map(value -> new String(value, UTF_8))
                .toList();
    }

    private void run(int seconds) {
        store.world.runFor(Duration.ofSeconds(seconds));
    }

    private void await(BooleanSupplier condition) {
        assertTrue(store.until(Duration.ofMinutes(5), condition), "seed " + SEED);
    }
}
