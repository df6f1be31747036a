package io.annulus.storage.sstable;

import static io.annulus.storage.sstable.SSTableLookup.get;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Compression;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.TableOptions;
import io.annulus.storage.cache.BlockCache;
import io.annulus.storage.file.Checksum;
import io.annulus.storage.file.OutputFile;
import io.annulus.storage.merge.EntryCursor;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.proof.VersionedRecords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SSTableTest extends SSTableFixture {

    private final BlockStore blocks = blocks(new BlockCache(64 << 10));

    @Test
    void everyEntryIsFoundAndNoOther() throws IOException {
        Map<EntryKey, StoredEntry> model = entries(5000, 300);
        SSTable table = SSTable.open(directory, write(1, model), blocks);
        for (int i = 0; i < 10_000; i++) {
            EntryKey place = place(i);
            Optional<StoredEntry> found = get(table, place);
            assertEquals(model.containsKey(place), found.isPresent());
            if (found.isPresent()) {
                assertTrue(table.mayContain(place.token()), "the filter denies a token that is there");
                assertArrayEquals(model.get(place).record(), found.get().record());
                assertEquals(model.get(place).kind(), found.get().kind());
            }
        }
    }

    @Test
    void cursorsWalkFromAnyPlaceToTheEnd() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(3000, 100);
        SSTable table = SSTable.open(directory, write(1, model), blocks);
        for (int i = 0; i < 50; i++) {
            EntryKey from = place(random.nextInt(6000));
            EntryCursor cursor = table.cursor(from);
            for (EntryKey expected : model.tailMap(from, true).keySet()) {
                assertTrue(cursor.next());
                assertEquals(expected, cursor.entry().place());
            }
            assertFalse(cursor.next());
        }
    }

    @Test
    void blocksOfSmallEntriesHaveNoMoreThanAByteCanName() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(3000, 1);
        SSTable table = SSTable.open(directory, write(1, model), blocks);
        int most = 0;
        for (int number = 0; number < table.blocks(); number++) {
            most = Math.max(
                    most, table.block(table.index().page(0).block(number)).entries());
        }
        assertEquals(BlockTable.MOST_ENTRIES, most);
        for (EntryKey place : model.keySet()) {
            assertTrue(get(table, place).isPresent());
        }
    }

    @Test
    void recordsLargerThanABlockAreKept() throws IOException {
        byte[] large = new byte[3 << 20];
        random.nextBytes(large);
        TreeMap<EntryKey, StoredEntry> model = entries(10, 50);
        EntryKey place = place(100_000);
        model.put(place, new StoredEntry(place, EntryKind.RECORD, large));
        SSTable table = SSTable.open(directory, write(1, model), blocks);
        assertArrayEquals(large, get(table, place).orElseThrow().record());
    }

    @Test
    void everyFlippedByteIsDetected() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(150, 200);
        SSTableInfo info = write(1, model);
        byte[] intact = disk.contents().get(info.fileName());
        for (int at = 0; at < intact.length; at++) {
            byte[] damaged = intact.clone();
            damaged[at] ^= (byte) (1 << random.nextInt(8));
            disk.overwrite(info.fileName(), damaged);
            SSTable table = SSTable.open(directory, info, blocks);
            assertThrows(CorruptDataException.class, () -> walk(table), "flipped byte " + at);
            assertTrue(table.damage().isPresent());
            getsRightOrDamaged(SSTable.open(directory, info, blocks), model);
        }
        disk.overwrite(info.fileName(), intact);
        assertEquals(150, walk(SSTable.open(directory, info, blocks)));
    }

    /** Looks some keys up, present and absent ones: never a wrong value, and never absent for present. */
    private void getsRightOrDamaged(SSTable table, Map<EntryKey, StoredEntry> model) {
        for (int i = 0; i < 5; i++) {
            EntryKey place = place(random.nextInt(300));
            Optional<StoredEntry> found;
            try {
                found = get(table, place);
            } catch (CorruptDataException e) {
                continue;
            }
            assertEquals(model.containsKey(place), found.isPresent());
            found.ifPresent(entry -> assertArrayEquals(model.get(place).record(), entry.record()));
        }
    }

    @Test
    void theFormerFormatIsRefusedByItsVersion() throws IOException {
        SSTableInfo info = write(1, entries(10, 10));
        ByteBuffer file = ByteBuffer.wrap(disk.contents().get(info.fileName()).clone());
        int footer = file.capacity() - Footer.BYTES;
        file.putInt(footer + 4, 4);
        file.putInt(file.capacity() - 4, Checksum.of(1, footer, file.slice(footer, Footer.BYTES - 4)));
        disk.overwrite(info.fileName(), file.array());
        String message =
                SSTable.open(directory, info, blocks).damage().orElseThrow().getMessage();
        assertTrue(message.contains("unsupported format version 4; this release reads version 5"), message);
    }

    @Test
    void aDeletedTableLeavesTheCache() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(100, 100);
        SSTable table = SSTable.open(directory, write(1, model), blocks);
        model.keySet().forEach(place -> get(table, place));
        assertTrue(blocks.cache().figures().bytes() > 0);
        table.releaseObsolete();
        assertEquals(0, blocks.cache().figures().bytes());
    }

    @Test
    void walksLeaveTheCacheAsItWas() throws IOException {
        SSTable table = SSTable.open(directory, write(1, entries(100, 100)), blocks);
        walk(table);
        assertEquals(new BlockCache.Figures(0, 0, 0, 0, 0), blocks.cache().figures());
    }

    @Test
    void aTruncatedOrMissingOrSwappedFileStandsForItsRange() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(100, 100);
        SSTableInfo info = write(1, model);
        SSTableInfo other = write(2, model);
        disk.overwrite(info.fileName(), disk.contents().get(other.fileName()));
        SSTable swapped = SSTable.open(directory, info, blocks);
        assertThrows(CorruptDataException.class, () -> get(swapped, model.firstKey()));
        directory.delete(other.fileName());
        SSTable missing = SSTable.open(directory, other, blocks);
        assertTrue(missing.mayContain(model.lastKey().token()));
        assertThrows(CorruptDataException.class, () -> get(missing, model.lastKey()));
    }

    @Test
    void aFileOfTheSameNumberFromAnotherDirectoryDoesNotPass() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = entries(100, 100);
        SSTableInfo mine = write(1, model);
        SSTableInfo[] others = {
            new SSTableInfo(
                    1,
                    mine.table() + 1,
                    mine.sizeBytes(),
                    100,
                    mine.removals(),
                    mine.first(),
                    mine.last(),
                    1,
                    2,
                    List.of()),
            new SSTableInfo(
                    1, mine.table(), mine.sizeBytes(), 99, mine.removals(), mine.first(), mine.last(), 1, 2, List.of()),
            new SSTableInfo(
                    1,
                    mine.table(),
                    mine.sizeBytes(),
                    100,
                    mine.removals(),
                    mine.first(),
                    mine.last(),
                    8,
                    9,
                    List.of()),
        };
        for (SSTableInfo other : others) {
            SSTable table = SSTable.open(directory, other, blocks);
            assertThrows(CorruptDataException.class, () -> get(table, model.firstKey()), other::toString);
        }
    }

    @Test
    void theFilterLetsFewStrangersThrough() {
        int passed = strangersThrough(10);
        assertTrue(passed < 4000, passed + " of 200000 strangers passed, 2 in 100 are too many");
        assertTrue(passed > 0, "a filter that knows everything is not this filter");
    }

    @Test
    void aLargerFilterLetsFewerThrough() {
        assertTrue(strangersThrough(16) < strangersThrough(10) / 3);
        assertTrue(strangersThrough(10) < strangersThrough(5) / 3);
        for (int bits : new int[] {3, 5, 10}) {
            double expected = 200_000 * TokenFilter.falsePositives(bits);
            assertEquals(1, strangersThrough(bits) / expected, 0.4, bits + " bits");
        }
    }

    @Test
    void theFilterIsAsLargeAsTheLayoutSays() throws IOException {
        TreeMap<EntryKey, StoredEntry> entries = entries(1000, 10);
        long small = write(1, entries, new SSTableLayout(Compression.LZ4, 8)).sizeBytes();
        long large = write(2, entries, new SSTableLayout(Compression.LZ4, 24)).sizeBytes();
        assertEquals(2000, large - small, 64);
    }

    private static int strangersThrough(int bitsPerKey) {
        TokenFilter filter = TokenFilter.sizedFor(100_000, bitsPerKey);
        for (int i = 0; i < 100_000; i++) {
            filter.add(Token.of(place(i).key()));
        }
        int passed = 0;
        for (int i = 100_000; i < 300_000; i++) {
            passed += filter.mayContain(Token.of(place(i).key())) ? 1 : 0;
        }
        return passed;
    }

    @Test
    void aReplacedFileGoesOnlyAfterItsLastReader() throws IOException {
        SSTableInfo info = write(1, entries(10, 10));
        SSTable table = SSTable.open(directory, info, blocks);
        assertTrue(table.retain());
        table.releaseObsolete();
        assertEquals(10, walk(table));
        assertTrue(disk.contents().containsKey(info.fileName()));
        table.release();
        assertFalse(disk.contents().containsKey(info.fileName()));
        assertFalse(table.retain());
    }

    @Test
    void theFrozenHashesOfFormat9AreRead() throws IOException {
        TreeMap<EntryKey, StoredEntry> model = hashed();
        byte[] frozen;
        try (InputStream in = getClass().getResourceAsStream("/format-9-hashes.sst");
                OutputFile file = directory.create(SSTableInfo.fileName(1))) {
            frozen = in.readAllBytes();
            file.write(ByteBuffer.wrap(frozen));
        }
        SSTableInfo info = new SSTableInfo(
                1,
                3,
                frozen.length,
                300,
                0,
                model.firstKey().token(),
                model.lastKey().token(),
                1,
                9,
                List.of());

        assertEquals(300, storedHashes(SSTable.open(directory, info, blocks)));
    }

    @Test
    void aCorruptPageOfHashesCountsAsEmpty() throws IOException {
        SSTableInfo info = write(1, hashed());
        disk.flip(info.fileName(), (int) info.sizeBytes() - 2000 - random.nextInt(6000), random.nextInt(8));
        SSTable table = SSTable.open(directory, info, blocks);

        assertEquals(300 - HashIndex.PAGE_ENTRIES, storedHashes(table));
        assertEquals(300, walk(table));
        assertEquals(Optional.empty(), table.damage());
    }

    private static int storedHashes(SSTable table) {
        HashReader reader = table.hashes();
        int found = 0;
        for (StoredEntry entry : hashed().values()) {
            Optional<RankedHash> stored = reader.find(entry.place());
            stored.ifPresent(hash -> assertEquals(new RankedHash(entry.knownRank(), entry.knownHash()), hash));
            assertEquals(
                    Optional.empty(), reader.find(new EntryKey(entry.place().token(), new byte[1])));
            found += stored.isPresent() ? 1 : 0;
        }
        assertEquals(300 * HashIndex.ENTRY_BYTES, reader.bytesRead());
        return found;
    }

    private static TreeMap<EntryKey, StoredEntry> hashed() {
        TreeMap<EntryKey, StoredEntry> entries = new TreeMap<>();
        for (int i = 1; i <= 300; i++) {
            byte[] record = ByteBuffer.allocate(600).putLong(4, i).array();
            entries.put(
                    place(i),
                    new StoredEntry(place(i), EntryKind.RECORD, record)
                            .withHash(-i)
                            .ranked(new VersionedRecords()));
        }
        return entries;
    }

    private static int walk(SSTable table) throws IOException {
        EntryCursor cursor = table.cursor(EntryKey.first(new Token(0, 0)));
        int entries = 0;
        while (cursor.next()) {
            entries++;
        }
        return entries;
    }

    private SSTableInfo write(long number, Map<EntryKey, StoredEntry> entries) throws IOException {
        return write(number, entries, SSTableLayout.of(TableOptions.DEFAULT));
    }

    private SSTableInfo write(long number, Map<EntryKey, StoredEntry> entries, SSTableLayout layout)
            throws IOException {
        SSTableSpec spec = new SSTableSpec(number, 3, "table", layout, entries.size(), 1, 9);
        return write(spec, entries.values(), Summary.UNKNOWN);
    }

    private TreeMap<EntryKey, StoredEntry> entries(int count, int maxBytes) {
        TreeMap<EntryKey, StoredEntry> entries = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            EntryKey place = place(2 * i);
            byte[] record = new byte[random.nextInt(maxBytes)];
            if (random.nextBoolean()) {
                random.nextBytes(record);
            }
            EntryKind kind = EntryKind.of(random.nextInt(3));
            entries.put(place, new StoredEntry(place, kind, kind.hasRecord() ? record : new byte[0]));
        }
        return entries;
    }

    private static EntryKey place(int i) {
        byte[] key = ("key-" + i).getBytes(StandardCharsets.UTF_8);
        return new EntryKey(i % 10 == 0 ? new Token(77, 77) : Token.of(key), key);
    }
}
