package io.annulus.storage;

import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.storage.SystemStore;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.storage.FlushedRuns.Loading;
import io.annulus.storage.file.CheckedFile;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.MergeCursor;
import io.annulus.storage.merge.ValueGoneException;
import io.annulus.storage.merkle.Leaves;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.sstable.HashReader;
import io.annulus.storage.sstable.RankedHash;
import io.annulus.storage.sstable.SSTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps the Merkle leaves of one table current. They cover the SSTables: a flush looks up what each of its keys held before and adds
 * the difference, and a query does the same for the memtables. Compaction changes no hash.
 *
 * <p>The leaves are stored as the system value {@code merkle-N} after each flush, with the flush's log sequence. The value is only a
 * cache. If it is missing or belongs to another sequence, as after a crash at that moment, the leaves are rebuilt from the records.
 *
 * <p>The methods of {@link MerkleLeaves} are called on the event loop. All state belongs to the store thread.
 */
final class TableLeaves implements MerkleLeaves {
    /** Rebuilt leaves are stored after so many bytes were read, which keeps the cost of storing them small. */
    private static final long SAVE_AFTER_BYTES = 64 << 20;

    /** A flush may read this much, and two blocks for each key. More is needed only to replace many large values with small ones. */
    private static final long FLUSH_BYTES = 256 << 20;

    private static final long FLUSH_BYTES_PER_KEY = 8 << 10;

    private final EngineParts parts;
    private final LsmTable table;
    private final Quarantine quarantine;
    private final TableStore store;
    private final String fileName;

    /** Empty while nobody compares the table. */
    private Optional<Leaves> leaves = Optional.empty();

    private long unsavedBytes;

    /** The leaves omit the keys that are dead at this cutoff. */
    private long cutoffMillis = DeadKeys.NO_CUTOFF;

    /** Whether the last query has left stale leaves in its prefix. */
    private boolean isRebuilding;

    /** Owned by the event loop. */
    private int requestedBits;

    TableLeaves(EngineParts parts, LsmTable table, Quarantine quarantine, TableStore store) {
        this.parts = parts;
        this.table = table;
        this.quarantine = quarantine;
        this.store = store;
        this.fileName = "merkle-" + table.number();
    }

    /** Takes up the stored leaves before the table's first flush. Event loop. */
    void open(SystemStore system) {
        try {
            system.read(fileName).ifPresent(bytes -> parts.onStoreThread(() -> load(bytes)));
        } catch (CorruptDataException e) {
            store.trouble("stored Merkle hashes are corrupt and will be rebuilt: " + e.getMessage());
        }
    }

    @Override
    public void keepLeaves(int bits) {
        if (bits > requestedBits) {
            requestedBits = bits;
            parts.onStoreThread(() -> {
                if (leaves.filter(kept -> kept.bits() >= bits).isEmpty()) {
                    leaves = Optional.of(
                            table.view().sstables().isEmpty()
                                    ? Leaves.empty(bits)
                                    : leaves.map(kept -> kept.refined(bits)).orElseGet(() -> Leaves.stale(bits)));
                }
            });
        }
    }

    @Override
    public void invalidateLeaves(TokenPrefix prefix) {
        parts.onStoreThread(() -> leaves.ifPresent(kept -> kept.invalidate(prefix.first(), prefix.last())));
    }

    /** Marks the leaves of ranges as stale, because a repair or a drop has hidden their older records. Any thread. */
    void invalidate(List<TokenRange> ranges) {
        parts.onStoreThread(() -> leaves.ifPresent(kept -> {
            ranges.forEach(range -> kept.invalidate(range.from(), range.to()));
            save(kept);
        }));
    }

    @Override
    public void readParts(TokenPrefix prefix, int maxBytes, Completion<PartSums> completion) {
        if (prefix.bits() + PART_BITS > requestedBits) {
            throw new IllegalArgumentException(
                    "The parts of " + prefix + " are finer than the leaves of " + requestedBits + " bits.");
        }
        long currentCutoff = table.deadKeys().exactCutoffMillis();
        EngineThreads.runOrFail(
                parts.threads().store(),
                completion,
                () -> parts.loop().execute(Reads.outcome(() -> read(prefix, maxBytes, currentCutoff), completion)));
    }

    /** Adds a memtable that the manifest has just taken in, before the table's view shows its SSTable. Store thread. */
    void flushed(Memtable memtable, SSTable written, FlushPacing pacing) {
        if (leaves.isEmpty()) {
            return;
        }
        follow(table.deadKeys().cutoffMillis());
        Leaves kept = leaves.get();
        RecordHashing hashing = hashing(table.view());
        long maxBytes = FLUSH_BYTES + (long) memtable.count() * FLUSH_BYTES_PER_KEY;
        HashReader hashes = written.hashes();
        memtable.forEachPlace(place -> {
            pacing.afterEntry();
            long leaf = kept.leafOf(place.token());
            if (!kept.isStale(leaf)) {
                OptionalLong change = changeAtFlush(hashing, memtable, place, hashes.find(place), maxBytes);
                if (change.isPresent()) {
                    kept.set(leaf, kept.sum(leaf) + change.getAsLong());
                } else {
                    kept.invalidate(leaf);
                }
            }
        });
        save(kept);
    }

    /** Empty leaves the leaf to a rebuild, which reports an unreadable record. Writes must not wait for lookups on a slow disk. */
    private OptionalLong changeAtFlush(
            RecordHashing hashing, Memtable memtable, EntryKey place, Optional<RankedHash> known, long maxBytes) {
        boolean isBehind = table.view().frozen().size() > 1 || hashing.bytesRead() > maxBytes;
        Loading loading = isBehind ? Loading.NEVER : Loading.ONCE;
        try {
            OptionalLong change =
                    known.isPresent() ? hashing.changeByRank(place, known.get(), loading) : OptionalLong.empty();
            return change.isPresent()
                    ? change
                    : hashing.change(memtable.lookUp(place).orElseThrow(), loading);
        } catch (CorruptDataException | CorruptRecordException | StorageFullException | ValueGoneException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Another cutoff makes all leaves stale. A running rebuild goes on first, or a large prefix might never get a hash. That hash may then include dead
     * keys, which only causes a closer comparison.
     */
    private void follow(long currentCutoff) {
        if (currentCutoff != cutoffMillis && !isRebuilding) {
            cutoffMillis = currentCutoff;
            leaves = leaves.map(kept -> Leaves.stale(kept.bits()));
        }
    }

    private PartSums read(TokenPrefix prefix, int maxBytes, long currentCutoff) throws IOException {
        follow(currentCutoff);
        Leaves kept = leaves.orElseThrow();
        TableView view = table.view();
        RecordHashing hashing = hashing(view);
        long first = kept.leafOf(prefix.first());
        int groupBits = kept.bits() - prefix.bits() - PART_BITS;
        for (long part = 0; part <= 1 << PART_BITS; part++) {
            kept.separateAt(first + (part << groupBits));
        }
        isRebuilding = !rebuild(kept, prefix, hashing, maxBytes);
        if (isRebuilding) {
            return new PartSums(List.of(), hashing.bytesRead());
        }
        long[] sums = new long[1 << PART_BITS];
        kept.addTo(sums, first, groupBits);
        MergeCursor unflushed = new MergeCursor(
                LsmTable.runs(view, List.of(), EntryKey.first(prefix.first()), prefix.last()), table.join());
        while (unflushed.next() && unflushed.place().token().compareTo(prefix.last()) <= 0) {
            sums[prefix.partOf(unflushed.place().token(), PART_BITS)] +=
                    hashing.change(unflushed.entry(), Loading.CACHED).orElseThrow();
        }
        return new PartSums(Arrays.stream(sums).boxed().toList(), hashing.bytesRead());
    }

    /** Returns whether all leaves of the prefix are current. */
    private boolean rebuild(Leaves kept, TokenPrefix prefix, RecordHashing hashing, int maxBytes) throws IOException {
        long last = kept.leafOf(prefix.last());
        long leaf = kept.firstStale(kept.leafOf(prefix.first()), last);
        while (leaf <= last && hashing.bytesRead() < maxBytes) {
            long end = leaf;
            while (end < last && kept.isStale(end + 1)) {
                end++;
            }
            hashing.rebuild(kept, leaf, end, maxBytes);
            leaf = kept.firstStale(leaf, last);
        }
        unsavedBytes += hashing.bytesRead();
        if (unsavedBytes >= SAVE_AFTER_BYTES) {
            save(kept);
        }
        return leaf > last;
    }

    /** A range may have been repaired or dropped just before the node stopped, and its leaves not marked. */
    private void load(byte[] bytes) {
        leaves = Leaves.decode(bytes, store.manifest().flushedSequence(table.number()));
        leaves.ifPresent(kept -> quarantine.state().healed().stream()
                .filter(healed -> healed.table() == table.number())
                .forEach(healed ->
                        kept.invalidate(healed.range().from(), healed.range().to())));
    }

    private void save(Leaves kept) {
        unsavedBytes = 0;
        // The file has no cutoff, so hashes that depend on one are rebuilt after a restart.
        Leaves saved = cutoffMillis == DeadKeys.NO_CUTOFF ? kept : Leaves.stale(kept.bits());
        try {
            CheckedFile.replace(
                    parts.system(), fileName, saved.encode(store.manifest().flushedSequence(table.number())));
        } catch (IOException e) {
            store.trouble("the Merkle hashes of table " + table.name()
                    + " could not be stored, and a restart may rebuild them: " + e.getMessage());
        }
    }

    private RecordHashing hashing(TableView view) {
        DeadKeys dead = table.deadKeys();
        return new RecordHashing(
                table.join().versioning().orElseThrow(),
                view,
                quarantine.healed(table.number()),
                cutoffMillis == DeadKeys.NO_CUTOFF
                        ? Optional.empty()
                        : Optional.of((key, record) -> dead.isDead(key, record, cutoffMillis)));
    }
}
