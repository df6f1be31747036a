package io.annulus.itests.scenario.purge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.rig.sim.TestData;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value from a clock that is ahead exists only in hints, so the write that replaces it has an earlier timestamp. */
class FutureHintsTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 6_000, 30_000);
    private static final WriteOptions ALONE = WriteOptions.acks(1).withSloppy(true);
    private static final int HOLDER = 5;

    private final SimulatedRing store =
            SimulatedRing.of(5).tombstones(PERIODS).limit(Duration.ofMinutes(5)).start();
    private final List<byte[]> keys = LongStream.range(0, 100)
            .mapToObj(TestData::key)
            .filter(any -> !store.owners(any).contains(HOLDER))
            .toList();
    private final byte[] key = keys.get(0);

    /** The smaller error lies in the past by the time that the holder returns. */
    @ParameterizedTest
    @CsvSource({"50, true", "86400, true", "86400, false"})
    void aDeletedValueIsHeld(int aheadSeconds, boolean isCorrected) {
        deleteAndPurge(key, writeAhead(aheadSeconds));
        comeBack(isCorrected);

        assertEquals(List.of(), read(key));
        store.annulus(HOLDER).releaseHeldHints(true);
        store.until(() -> read(key).equals(List.of("hinted")));
    }

    /** The context of an overwrite has its rank, so the delete takes that time too. */
    @Test
    void theTombstoneOfAnOverwriteStaysUntilItsTimeAndAcceptsLaterPuts() {
        store.seconds(6);
        store.isolate(HOLDER);
        store.bootWithSkew(HOLDER, Duration.ofDays(1));
        store.seconds(8);
        Context seen = store.put(HOLDER, key, "hinted", ALONE).context();
        store.await(store.keyspace(1).delete(key, WriteOptions.all().withContext(seen)));
        store.seconds(120);
        comeBack(true);

        assertTrue(store.owners(key).stream().allMatch(owner -> store.holds(owner, key)));
        assertEquals(List.of(), read(key));
        store.put(1, key, "later", WriteOptions.defaults());
        assertEquals(
                "later",
                new String(store.await(store.keyspace(2).get(key)).value().orElseThrow(), UTF_8));
    }

    @Test
    void aReplacedValueIsHeldAfterItsOriginWasRetired() {
        Context seen = writeAhead(86_400);
        for (int i = 0; i < 10; i++) {
            store.stopAndStart(1);
            store.seconds(3);
            Keyspace keyspace = store.keyspace(1);
            WriteOptions options = WriteOptions.replacing(seen).withWriteId(keyspace.newWriteId(key));
            seen = store.await(keyspace.put(key, "new".getBytes(UTF_8), options))
                    .context();
        }
        store.until(() -> store.owners(key).stream()
                .allMatch(owner -> new RecordVersioning()
                                .contextSize(store.table(owner).read(key).orElseThrow())
                        == 1));
        store.seconds(65);
        comeBack(true);

        assertEquals(List.of("new"), read(key));
        assertTrue(store.annulus(HOLDER).heldHints().records() > 0);
    }

    @Test
    void aValueThatNoHorizonPassedIsDelivered() {
        purgeAnotherKey();
        writeAhead(86_400);
        comeBack(true);

        assertEquals(List.of("hinted"), read(key));
    }

    @Test
    void laterHintsAreDeliveredAgain() {
        deleteAndPurge(key, writeAhead(86_400));
        comeBack(true);

        store.isolate(HOLDER);
        writeHint(keys.get(1));
        comeBack(true);

        assertEquals(List.of("hinted"), read(keys.get(1)));
    }

    /** The sample says that hints stamped up to the year 2527 may date from 1970. */
    @Test
    void theFrozenSampleIsRead() {
        store.seconds(6);
        store.isolate(HOLDER);
        writeHint(key);
        byte[] sample = HexFormat.of().parseHex("00000000000000010000100000000000");
        store.<String>call(HOLDER, done -> store.node(HOLDER).storage().system().write("hints-ahead", sample, done));
        store.seconds(1);
        comeBack(true);

        assertEquals(List.of(), read(key));
        assertTrue(store.annulus(HOLDER).heldHints().records() > 0);
    }

    private Context writeAhead(int seconds) {
        store.seconds(6);
        store.isolate(HOLDER);
        store.bootWithSkew(HOLDER, Duration.ofSeconds(seconds));
        return writeHint(key);
    }

    private Context writeHint(byte[] written) {
        store.seconds(8);
        return store.put(HOLDER, written, "hinted", ALONE.withContext(Context.NONE))
                .context();
    }

    private void purgeAnotherKey() {
        store.isolate(HOLDER);
        deleteAndPurge(
                keys.get(1),
                store.await(store.keyspace(1).put(keys.get(1), key)).context());
        comeBack(true);
    }

    private void deleteAndPurge(byte[] deleted, Context seen) {
        store.await(store.keyspace(1).delete(deleted, WriteOptions.all().withContext(seen)));
        store.awaitPurge(deleted);
    }

    private void comeBack(boolean isCorrected) {
        store.node(HOLDER).crash();
        if (isCorrected) {
            store.node(HOLDER).skewWall(Duration.ZERO);
        }
        store.world.network().heal();
        store.restart(HOLDER);
        store.seconds(15);
        assertEquals(0, store.annulus(HOLDER).status().hints().records());
    }

    private List<String> read(byte[] wanted) {
        return store.read(1, wanted, ReadOptions.all());
    }
}
