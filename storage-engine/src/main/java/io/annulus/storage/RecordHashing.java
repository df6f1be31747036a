package io.annulus.storage;

import io.annulus.api.storage.Entry;
import io.annulus.api.version.Versioning;
import io.annulus.spi.repair.RecordHash;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.MergeCursor;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.merkle.Leaves;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.sstable.Answer;
import io.annulus.storage.sstable.BlockRef;
import io.annulus.storage.sstable.SSTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Computes record hashes over the SSTables of one view, and counts what it reads. Used once, on the store thread, which keeps the
 * view's files open because only that thread replaces them.
 *
 * <p>Methods throw {@link CorruptDataException} or {@link CorruptRecordException} if a record cannot be read.
 */
final class RecordHashing {
    private final Versioning versioning;
    private final TableView flushed;
    private final Healed healed;
    private long bytesRead;

    RecordHashing(Versioning versioning, TableView view, Healed healed) {
        this.versioning = versioning;
        this.flushed = new TableView(new Memtable(), List.of(), view.sstables(), view.byToken());
        this.healed = healed;
    }

    /** How a lookup gets a block that is not cached. */
    enum Loading {
        /** It is read and cached, because the next comparison needs it too. */
        CACHED,
        /** It is read. */
        ONCE,
        /** It is not read, and the lookup has no result. */
        NEVER
    }

    long bytesRead() {
        return bytesRead;
    }

    /** By how much an entry of a memtable changes the hash of its leaf; empty if that needs a block that must not be read. */
    OptionalLong change(StoredEntry entry, Loading loading) {
        EntryKey place = entry.place();
        Versions versions =
                Versions.of(flushed, healed, place, versioning, (run, table, at) -> find(table, at, loading));
        if (!versions.isComplete() || loading == Loading.NEVER && !versions.isInMemory()) {
            return OptionalLong.empty();
        }
        Optional<byte[]> before = versions.record();
        bytesRead +=
                versions.isInMemory() ? 0 : before.map(record -> record.length).orElse(0);
        StoredEntry after = before.map(
                        record -> entry.over(new StoredEntry(place, EntryKind.RECORD, record), versioning))
                .orElse(entry);
        return OptionalLong.of(hash(place, after.live()) - hash(place, before));
    }

    /** Rebuilds the leaves from one to another, and stops after a whole leaf once so many bytes were read. */
    void rebuild(Leaves leaves, long firstLeaf, long lastLeaf, long maxBytes) throws IOException {
        TokenRange range = new TokenRange(
                new TokenPrefix(leaves.bits(), firstLeaf).first(), new TokenPrefix(leaves.bits(), lastLeaf).last());
        List<LsmTable.Source> sources =
                LsmTable.sources(flushed.overlapping(range.from(), range.to()), range, healed, false);
        MergeCursor merged =
                new MergeCursor(LsmTable.runs(flushed, sources, EntryKey.first(range.from()), range.to()), versioning);
        long leaf = firstLeaf;
        long sum = 0;
        while (leaf <= lastLeaf) {
            long next = merged.next() ? Math.min(leaves.leafOf(merged.place().token()), lastLeaf + 1) : lastLeaf + 1;
            if (next > leaf) {
                for (; leaf < next; leaf++, sum = 0) {
                    leaves.set(leaf, sum);
                }
                if (bytesRead >= maxBytes || leaf > lastLeaf) {
                    return;
                }
            }
            Optional<byte[]> record = merged.entry().live();
            bytesRead += merged.place().key().length
                    + record.map(bytes -> bytes.length).orElse(0);
            sum += hash(merged.place(), record);
        }
    }

    private long hash(EntryKey place, Optional<byte[]> record) {
        return record.isEmpty() ? 0 : RecordHash.of(versioning, new Entry(place.token(), place.key(), record.get()));
    }

    private Answer find(SSTable table, EntryKey place, Loading loading) {
        Answer cached = table.cached(place);
        if (!cached.isMissing() || loading == Loading.NEVER) {
            return cached;
        }
        BlockRef block = table.blockOf(place)
                .orElseGet(() -> table.loadPage(table.pageOf(place)).find(place));
        bytesRead += block.bytes();
        return Answer.of(loading == Loading.CACHED ? table.load(block).find(place) : table.findUncached(block, place));
    }
}
