package io.annulus.storage;

import static io.annulus.storage.testkit.DiskContents.bytesIn;
import static io.annulus.storage.testkit.TestKeys.key;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Snapshot;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.spi.repair.RangeDrop;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.DiskFullException;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.Retention;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.storage.proof.VersionedRecords;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills a disk with many times its reserve, and frees it. The flush age never comes, so each {@link #age} is one second. */
@Tag("slow")
class ReclaimerTest extends EngineFixture {
    private static final int RESERVE = 64 << 10;
    private static final int ROOM = 6 * RESERVE;
    private static final int SMALL = 400;
    private static final int LARGE = 4000;
    private static final int MINUTE = 60;

    /** The acknowledged record of each key; empty once it is gone. */
    private final Map<Integer, Optional<byte[]>> model = new TreeMap<>();

    private long shardBytes = RESERVE / 8;
    private long leastFree = Long.MAX_VALUE;
    private long version;
    private int keys;
    private Table table;

    enum Way {
        DELETE,
        REMOVE,
        REPLACE,
        EXPIRE,
        DROP_ARCS,
        TRUNCATE
    }

    static Stream<Arguments> waysAndSizes() {
        return Stream.of(Way.values())
                .flatMap(way -> Stream.of(SMALL, 1200, LARGE).map(size -> Arguments.of(way, size)));
    }

    @ParameterizedTest
    @MethodSource("waysAndSizes")
    void writesResumeWithinAMinuteAlsoAfterPowerCuts(Way way, int size) throws IOException {
        fill(size);
        if (random.nextBoolean()) {
            restart();
        }
        free(way);
        for (int cuts = random.nextInt(4); cuts > 0; cuts--) {
            disk.cutAfter(1 + random.nextInt(80), () -> {});
            for (int second = 0; second < 10 && disk.isPowered(); second++) {
                world.ring();
                while (disk.isPowered() && world.step()) {
                    // Until the cut.
                }
            }
            restart();
        }
        assertRecovers(size);
    }

    @Test
    void freeingGoesOnWhenSpaceIsNoLongerLow() throws IOException {
        fill(SMALL);
        free(Way.EXPIRE);
        while (disk.usableBytes() < RESERVE + RESERVE / 8) {
            if (!world.step()) {
                world.ring();
            }
        }
        disk.setCapacity(Long.MAX_VALUE);
        world.ring();
        pass(20);
        assertTrue(disk.usedBytes() < ROOM * 3 / 4, () -> disk.usedBytes() + " bytes");
        assertEquals(0, world.timers());
    }

    @Test
    void theReserveGrowsWithTheLargestSSTable() throws IOException {
        shardBytes = 1 << 20;
        open();
        while (disk.usedBytes() < ROOM) {
            assertTrue(put(keys++, SMALL, SpaceClaim.ORDINARY));
        }
        long reserve = engine.engine().space().reserveBytes();
        assertTrue(reserve > 2 * RESERVE, () -> reserve + " bytes");
        fill(SMALL, disk.usedBytes() + reserve);
        free(Way.DELETE);
        assertRecovers(SMALL);
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, LARGE})
    void filesOfASnapshotAreRewrittenOnlyAfterItIsDeleted(int size) throws IOException {
        open();
        // Writes the identity file, which a snapshot needs.
        world.<String>await(
                done -> engine.engine().writeAtomically(engine.engine().lineage(), Map.of(), done));
        disk.setCapacity(RESERVE + ROOM);
        while (disk.usableBytes() > 2 * RESERVE) {
            put(keys++, size, SpaceClaim.ORDINARY);
        }
        world.<Snapshot>await(done -> engine.engine().snapshots().create("s", done));
        world.settle();
        disk.setCapacity(disk.usedBytes() + RESERVE - 1);
        long held = engine.engine().figures().disk().snapshots();
        for (int i = 0; i < keys / 4; i++) {
            remove(i);
        }
        pass(10);
        assertEquals(held, engine.engine().figures().disk().snapshots());
        world.<String>await(done -> engine.engine().snapshots().delete("s", done));
        assertRecovers(size);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPIRE", "TRUNCATE"})
    void writesThatFreeNothingCannotExhaustTheReserve(Way way) throws IOException {
        fill(SMALL);
        for (SpaceClaim claim : List.of(SpaceClaim.DELETE, SpaceClaim.UPKEEP)) {
            assertTrue(put(keys++, SMALL, claim));
            putUntilRefused(SMALL, claim);
        }
        assertTrue(disk.usableBytes() > RESERVE / 2);
        free(way);
        assertRecovers(SMALL);
    }

    @ParameterizedTest
    @EnumSource
    void aRefusalNamesTheDiskAndSparesTheDeleteInItsBatch(Durability durability) throws IOException {
        disk.setUsableBytes(RESERVE - 1);
        open();
        Table mixed = engine.table("mixed", new SetRecords(), TableOptions.DEFAULT.with(durability));
        submit(mixed, 1);
        mixed.append(Token.of(key(2)), key(2), SetRecords.of(2), SpaceClaim.DELETE, recorded());
        world.settle();
        StorageFullException refusal = assertInstanceOf(StorageFullException.class, outcomes.get(0));
        assertTrue(refusal.getMessage().matches(".*simulated/ has 65535 bytes.*65536.*"), refusal::getMessage);
        assertEquals(durability, outcomes.get(1));
        assertTrue(world.read(mixed, key(1)).isEmpty());
        assertTrue(world.read(mixed, key(2)).isPresent());
    }

    @Test
    void theStartAndTheEndOfRefusalsAreReportedOnce() throws IOException {
        fill(LARGE);
        assertEquals(List.of("refusing"), engine.spaceEvents());
        free(Way.TRUNCATE);
        pass(20);
        assertEquals(List.of("refusing", "accepting"), engine.spaceEvents());
        assertEquals(0, world.timers());
    }

    @Test
    void sparesYieldBeforeAWriteIsRefused() throws IOException {
        open();
        while (bytesIn(disk, "log/spare-") == 0) {
            put(keys++, SMALL, SpaceClaim.ORDINARY);
        }
        disk.setCapacity(disk.usedBytes() + RESERVE - 1);
        assertTrue(put(keys, SMALL, SpaceClaim.ORDINARY));
    }

    @Test
    void aSlowScrubKeepsNoObsoleteFile() throws IOException {
        fill(LARGE);
        Job scrub = engine.engine().integrity().verify(100);
        while (scrub.done() < LARGE / 2) {
            age();
        }
        free(Way.TRUNCATE);
        world.settle();
        assertFalse(scrub.state().isEnd());
        assertEquals(0, bytesIn(disk, "values/") + bytesIn(disk, "sstables/"));
    }

    /** The join is a union here, so that a record which is dropped too early, or comes back, is noticed. */
    @Test
    void rewritesKeepWhatNewerEntriesDoNotSupersede() throws IOException {
        disk.setUsableBytes(RESERVE - 1);
        open();
        Map<Integer, Set<Long>> sets = new TreeMap<>();
        for (int round = 0; round < 40; round++) {
            Table unions = engine.table("unions", new SetRecords(), TableOptions.DEFAULT.withTuning(-8));
            for (int i = 0; i < 30; i++) {
                int number = random.nextInt(100);
                change(unions, key(number), sets.computeIfAbsent(number, any -> new TreeSet<>()));
            }
            pass(3);
            sets.forEach((number, set) -> assertEquals(
                    set,
                    world.read(unions, key(number)).map(SetRecords::numbers).orElse(Set.of())));
            if (random.nextInt(8) == 0) {
                restart();
            }
        }
    }

    private void change(Table unions, byte[] key, Set<Long> set) {
        int kind = random.nextInt(5);
        List<Long> more = random.longs(random.nextInt(8) == 0 ? 100 : 3).boxed().toList();
        if (kind < 2) {
            set.clear();
        }
        set.addAll(kind == 0 ? List.of() : more);
        world.<Durability>await(done -> {
            switch (kind) {
                case 0 -> unions.remove(Token.of(key), key, done);
                case 1 -> unions.replace(Token.of(key), key, SetRecords.of(more), done);
                default ->
                    unions.append(Token.of(key), key, SetRecords.of(kind == 2 ? set : more), SpaceClaim.DELETE, done);
            }
        });
        world.settle();
    }

    private void open() throws IOException {
        CompactionConfig compaction = new CompactionConfig(1 + random.nextInt(2), shardBytes, 0);
        engine = SimulatedEngine.with(
                disk,
                world,
                new EngineConfig(
                        RESERVE / 4,
                        StepWorld.NEVER,
                        1 << 20,
                        1000,
                        1000,
                        0,
                        RESERVE,
                        new EngineConfig.ValueSizes(600, 2000, 0),
                        compaction));
        Retention expiry =
                (token, key, record, now) -> now > 0 && isDoomed(token) ? Optional.empty() : Optional.of(record);
        table = engine.table("data", new VersionedRecords(), TableOptions.DEFAULT.with(expiry));
        world.settle();
    }

    private void restart() throws IOException {
        world.cutPower(disk);
        open();
    }

    /** A third of the keys, spread over all files. */
    private static boolean isDoomed(Token token) {
        return token.low() % 3 == 0;
    }

    private void fill(int size) throws IOException {
        open();
        fill(size, RESERVE + ROOM);
    }

    private void fill(int size, long capacity) {
        disk.setCapacity(capacity);
        putUntilRefused(size, SpaceClaim.ORDINARY);
        disk.onChange(() -> leastFree = Math.min(leastFree, disk.usableBytes()));
    }

    private void putUntilRefused(int size, SpaceClaim claim) {
        for (int refusals = 0; refusals < 6; ) {
            refusals = put(keys++, size, claim) ? 0 : refusals + 1;
            pass(Math.min(1, refusals));
        }
    }

    private void free(Way way) {
        List<Integer> doomed =
                model.keySet().stream().filter(i -> isDoomed(Token.of(key(i)))).toList();
        switch (way) {
            case DELETE -> doomed.forEach(i -> retry(() -> put(i, VersionedRecords.LEAST_BYTES, SpaceClaim.DELETE)));
            case REMOVE -> doomed.forEach(this::remove);
            case REPLACE ->
                doomed.forEach(i -> {
                    byte[] stub = VersionedRecords.of(0, VersionedRecords.LEAST_BYTES);
                    retry(() ->
                            write(i, Optional.of(stub), done -> table.replace(Token.of(key(i)), key(i), stub, done)));
                });
            case EXPIRE -> {
                world.setWallMillis(1);
                doomed.forEach(model::remove);
            }
            case DROP_ARCS ->
                drop(LongStream.range(0, 64)
                        .mapToObj(arc -> range(arc << 58, (arc << 58) + (1L << 58) / 3))
                        .toList());
            case TRUNCATE -> drop(List.of(range(0, -1)));
        }
    }

    private static KeyspaceRange range(long from, long to) {
        return new KeyspaceRange("data", new Token(from, 0), new Token(to, -1));
    }

    private void drop(List<KeyspaceRange> ranges) {
        flush();
        RangeDrop drop = world.await(done -> engine.engine().integrity().prepareDrop("data", done));
        world.<Integer>await(done -> drop.commit(ranges, done));
        for (KeyspaceRange range : ranges) {
            TokenRange tokens = new TokenRange(range.first(), range.last());
            model.replaceAll((i, record) -> tokens.contains(Token.of(key(i))) ? Optional.empty() : record);
        }
    }

    private void remove(int i) {
        retry(() -> write(i, Optional.empty(), done -> table.remove(Token.of(key(i)), key(i), done)));
    }

    private boolean put(int i, int size, SpaceClaim claim) {
        byte[] record = VersionedRecords.of(++version, size);
        return write(i, Optional.of(record), done -> table.append(Token.of(key(i)), key(i), record, claim, done));
    }

    private boolean write(int i, Optional<byte[]> record, Consumer<Completion<Durability>> call) {
        Object outcome = world.answer(call);
        world.settle();
        if (outcome instanceof Throwable failure) {
            assertTrue(DiskFullException.isCauseOf(failure), failure::toString);
            model.putIfAbsent(i, Optional.empty());
            return false;
        }
        model.put(i, record);
        return true;
    }

    /** Deletes come in no time here, so they may have to wait for the space of earlier ones. */
    private void retry(BooleanSupplier write) {
        for (int second = 0; !write.getAsBoolean(); second++) {
            assertTrue(
                    second < MINUTE,
                    () -> "still refused: " + engine.engine().figures().disk());
            age();
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            age();
        }
    }

    /** Within a minute, a tenth of the data can be written again. */
    private void assertRecovers(int size) {
        int second = 0;
        for (int left = ROOM / 10 / (size / 2); left > 0; keys++) {
            if (isDoomed(Token.of(key(keys)))) {
                continue;
            }
            if (put(keys, size, SpaceClaim.ORDINARY)) {
                left--;
            } else {
                assertTrue(
                        ++second < MINUTE,
                        () -> "still refused: " + engine.engine().space()
                                + engine.engine().figures().disk());
                age();
            }
        }
        model.forEach((i, record) ->
                assertArrayEquals(record.orElse(null), world.read(table, key(i)).orElse(null), "key " + i));
        assertEquals(List.of(), engine.events());
        assertTrue(leastFree >= RESERVE / 8, () -> leastFree + " bytes were left");
    }
}
