package io.annulus.storage;

import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.spi.repair.RecordHash;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.version.RecordJoin;
import io.annulus.spi.version.Versioning;
import io.annulus.storage.FlushedRuns.Loading;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.MergeCursor;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.merkle.Leaves;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.sstable.Answer;
import io.annulus.storage.sstable.HashReader;
import io.annulus.storage.sstable.RankedHash;
import io.annulus.storage.sstable.SSTable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/**
 * Computes record hashes over the SSTables of one view, and counts what it reads. Used once, on the store thread, which keeps the
 * view's files open because only that thread replaces them. Changes must be asked for in the order of their keys.
 *
 * <p>Methods throw {@link CorruptDataException} or {@link CorruptRecordException} if a record cannot be read.
 */
final class RecordHashing {
    private static final RankedHash ABSENT = new RankedHash(RecordJoin.NO_RANK, 0);

    private final Versioning versioning;
    private final FlushedRuns runs;
    private final TableView flushed;
    private final Healed healed;
    private final Optional<BiPredicate<byte[], byte[]>> isDead;
    private final Map<SSTable, HashReader> readers = new LinkedHashMap<>();
    private long bytesRead;

    /** @param isDead whether a key with its record counts as absent; empty if none does */
    RecordHashing(Versioning versioning, TableView view, Healed healed, Optional<BiPredicate<byte[], byte[]>> isDead) {
        this.isDead = isDead;
        this.versioning = versioning;
        this.runs = new FlushedRuns(view, healed, versioning);
        this.flushed = runs.view();
        this.healed = healed;
    }

    long bytesRead() {
        return bytesRead + runs.bytesRead();
    }

    /** By how much an entry of a memtable changes the hash of its leaf; empty if that needs a block that must not be read. */
    OptionalLong change(StoredEntry entry, Loading loading) {
        Optional<RankedHash> ranked = rankedHash(entry);
        OptionalLong change =
                ranked.isPresent() ? changeByRank(entry.place(), ranked.get(), loading) : OptionalLong.empty();
        return change.isPresent() ? change : changeByJoin(entry, loading);
    }

    /** As {@link #change}, from stored hashes where there are any; also empty if ranks do not decide the join. */
    OptionalLong changeByRank(EntryKey place, RankedHash added, Loading loading) {
        if (isDead.isPresent()) {
            // A stored hash does not show whether its key is dead.
            return OptionalLong.empty();
        }
        RankedHash before = ABSENT;
        for (int run : flushed.byToken().near(place.token())) {
            SSTable table = flushed.sstables().get(run);
            if (table.summary().mostRank() >= before.rank() && Versions.isCandidate(table, healed, place)) {
                Optional<RankedHash> held = held(table, place, loading);
                if (held.isEmpty() || isTie(held.get(), before)) {
                    return OptionalLong.empty();
                }
                before = later(before, held.get());
            }
        }
        return isTie(added, before)
                ? OptionalLong.empty()
                : OptionalLong.of(later(before, added).hash() - before.hash());
    }

    private static boolean isTie(RankedHash left, RankedHash right) {
        return left.rank() == right.rank() && left.hash() != right.hash();
    }

    private static RankedHash later(RankedHash left, RankedHash right) {
        return left.rank() >= right.rank() ? left : right;
    }

    /** What an SSTable holds of a key; empty if that is unknown or has no rank. */
    private Optional<RankedHash> held(SSTable table, EntryKey place, Loading loading) {
        Optional<RankedHash> stored = loading == Loading.NEVER ? Optional.empty() : stored(table, place);
        if (stored.isPresent()) {
            return stored;
        }
        Answer answer = runs.find(table, place, loading);
        if (answer.entry().isEmpty()) {
            return answer.isMissing() ? Optional.empty() : Optional.of(ABSENT);
        }
        return rankedHash(answer.entry().get());
    }

    private Optional<RankedHash> stored(SSTable table, EntryKey place) {
        if (!readers.containsKey(table)) {
            // Keeps one page for each run, however many SSTables a run has.
            readers.keySet().removeIf(passed -> !passed.info().covers(place.token()));
            readers.put(table, table.hashes());
        }
        HashReader reader = readers.get(table);
        long before = reader.bytesRead();
        Optional<RankedHash> stored = reader.find(place);
        bytesRead += reader.bytesRead() - before;
        return stored;
    }

    private Optional<RankedHash> rankedHash(StoredEntry entry) {
        long rank = entry.rank(versioning);
        if (entry.kind().hidesOlder() || !entry.isInMemory() || rank == RecordJoin.NO_RANK) {
            return Optional.empty();
        }
        versioning.verify(entry.record());
        return Optional.of(new RankedHash(rank, hash(entry.place(), entry.live())));
    }

    private OptionalLong changeByJoin(StoredEntry entry, Loading loading) {
        EntryKey place = entry.place();
        Versions versions = runs.versionsOf(place, loading);
        if (!versions.isComplete() || loading == Loading.NEVER && !versions.isInMemory()) {
            return OptionalLong.empty();
        }
        Optional<byte[]> before = runs.recordOf(versions);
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
                leaves.set(leaf, sum);
                leaves.clear(leaf + 1, next);
                leaf = next;
                sum = 0;
                if (bytesRead() >= maxBytes || leaf > lastLeaf) {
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
        return record.isEmpty() || isDead.isPresent() && isDead.get().test(place.key(), record.get())
                ? 0
                : RecordHash.of(versioning, new Entry(place.token(), place.key(), record.get()));
    }
}
