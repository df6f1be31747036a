package io.annulus.itests.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.runtime.Completion;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value from a clock that is ahead exists only in hints, so the write that replaces it has an earlier timestamp. */
class FutureHintsTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 6_000, 30_000);
    private static final int HOLDER = 4;

    private final ScaleWorld store = new ScaleWorld(
            SEED,
            5,
            StoreKind.MAP,
            ScaleWorld.with(KeyspaceMode.CAUSAL, new Upkeep(RepairConfig.defaults(), PERIODS, 0)));
    private final List<byte[]> keys = LongStream.range(0, 100)
            .mapToObj(ScaleWorld::key)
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
        await(() -> read(key).equals(List.of("hinted")));
    }

    @Test
    void aReplacedValueIsHeldAfterItsOriginWasRetired() {
        Context seen = writeAhead(86_400);
        for (int i = 0; i < 10; i++) {
            store.node(0).stop();
            store.node(0).restart();
            run(3);
            Keyspace keyspace = store.keyspace(0);
            WriteOptions options = WriteOptions.replacing(seen).withWriteId(keyspace.newWriteId(key));
            seen = store.await(keyspace.put(key, "new".getBytes(UTF_8), options))
                    .context();
        }
        await(() -> store.owners(key).stream()
                .allMatch(owner -> new RecordVersioning()
                                .contextSize(store.stored(owner, key).orElseThrow())
                        == 1));
        run(65);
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

        store.world.network().isolate(store.node(HOLDER));
        writeHint(keys.get(1));
        comeBack(true);

        assertEquals(List.of("hinted"), read(keys.get(1)));
    }

    /** The sample says that hints stamped up to the year 2527 may date from 1970. */
    @Test
    void theFrozenSampleIsRead() {
        run(6);
        store.world.network().isolate(store.node(HOLDER));
        writeHint(key);
        byte[] sample = HexFormat.of().parseHex("00000000000000010000100000000000");
        store.node(HOLDER).run(() -> store.node(HOLDER)
                .storage()
                .system()
                .write("hints-ahead", sample, Completion.of(name -> {}, failure -> {
                    throw new AssertionError(failure);
                })));
        run(1);
        comeBack(true);

        assertEquals(List.of(), read(key));
        assertTrue(store.annulus(HOLDER).heldHints().records() > 0);
    }

    private Context writeAhead(int seconds) {
        run(6);
        store.world.network().isolate(store.node(HOLDER));
        store.node(HOLDER).crash();
        store.node(HOLDER).skewWall(Duration.ofSeconds(seconds));
        store.node(HOLDER).restart();
        return writeHint(key);
    }

    private Context writeHint(byte[] written) {
        run(8);
        return store.await(store.keyspace(HOLDER)
                        .put(
                                written,
                                "hinted".getBytes(UTF_8),
                                WriteOptions.acks(1).withSloppy(true)))
                .context();
    }

    private void purgeAnotherKey() {
        store.world.network().isolate(store.node(HOLDER));
        deleteAndPurge(
                keys.get(1),
                store.await(store.keyspace(0).put(keys.get(1), key)).context());
        comeBack(true);
    }

    private void deleteAndPurge(byte[] deleted, Context seen) {
        store.await(store.keyspace(0).delete(deleted, WriteOptions.all().withContext(seen)));
        await(() -> store.owners(deleted).stream().noneMatch(owner -> store.holds(owner, deleted)));
    }

    private void comeBack(boolean isCorrected) {
        store.node(HOLDER).crash();
        if (isCorrected) {
            store.node(HOLDER).skewWall(Duration.ZERO);
        }
        store.world.network().heal();
        store.node(HOLDER).restart();
        store.awaitUp();
        run(15);
        assertEquals(0, store.annulus(HOLDER).status().hints().records());
    }

    private List<String> read(byte[] wanted) {
        return store.await(store.keyspace(0).get(wanted, ReadOptions.all())).values().stream()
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
