package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.TokenSet;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.MergeCursor;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.sstable.SSTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One page of a table's scan. Created on the event loop, and read on a read thread. */
final class TableScan {

    enum Kind {
        RECORDS,
        /** Skips corrupt ranges. */
        REMAINS,
        /** Reads no value file for a key that needs neither purge nor retirement. */
        PURGE
    }

    private static final int MOST_ENTRIES = 1024;

    /** A seek reads a block of each SSTable, so a short gap is cheaper to step through. */
    private static final int STEPS_PER_SEEK = 16;

    private static final byte[] UNREAD = new byte[0];

    private final RecordJoin join;
    private final DeadKeys deadKeys;
    private final long cutoffMillis;
    private final Kind kind;
    private final TokenSet wanted;
    private final TokenRange range;
    private final EntryKey start;
    private final boolean skipsStart;
    private final int limit;

    TableScan(LsmTable table, Kind kind, TokenSet wanted, TokenRange range, Optional<byte[]> afterKey, int limit) {
        if (limit < 1 || limit > MOST_ENTRIES) {
            throw new IllegalArgumentException(
                    "the scan limit must be between 1 and " + MOST_ENTRIES + ", but is " + limit);
        }
        this.join = table.join();
        this.deadKeys = table.deadKeys();
        this.cutoffMillis = deadKeys.exactCutoffMillis();
        this.kind = kind;
        this.wanted = wanted;
        this.range = range;
        this.start = afterKey.map(key -> new EntryKey(range.from(), key)).orElseGet(() -> EntryKey.first(range.from()));
        this.skipsStart = afterKey.isPresent();
        this.limit = limit;
    }

    /** @param sstables those of the view that overlap the range, retained by the caller */
    List<Entry> read(TableView view, List<SSTable> sstables, Healed healed) throws IOException {
        List<LsmTable.Source> sources = LsmTable.sources(sstables, range, healed, kind == Kind.REMAINS);
        List<Entry> entries = new ArrayList<>();
        Optional<EntryKey> from = wanted.contains(range.from()) ? Optional.of(start) : afterGap(range.from());
        while (from.isPresent()) {
            MergeCursor merged =
                    new MergeCursor(LsmTable.runs(view, sources, from.get(), range.to()), join, this::staysUnread);
            try {
                from = collect(merged, entries);
            } catch (CorruptRecordException e) {
                // The block's checksum is valid, so only a look into each SSTable tells which one needs repair.
                Token token = merged.place().token();
                sstables.forEach(sstable -> Recheck.isSound(join, sstable, new TokenRange(token, token)));
                throw e;
            }
        }
        return entries;
    }

    private Optional<EntryKey> afterGap(Token inGap) {
        return wanted.ceiling(inGap).filter(range::contains).map(EntryKey::first);
    }

    /** If the join with an older entry needs upkeep, a scan finds that after the next compaction. */
    private boolean staysUnread(StoredEntry newest) {
        return kind == Kind.PURGE && newest.isPlainValue();
    }

    /** Returns the place to seek, if it has stopped in a long gap. */
    private Optional<EntryKey> collect(MergeCursor merged, List<Entry> entries) throws IOException {
        int skipped = 0;
        while (entries.size() < limit && merged.next() && merged.place().token().compareTo(range.to()) <= 0) {
            StoredEntry entry = merged.entry();
            EntryKey place = entry.place();
            if (!wanted.contains(place.token())) {
                if (++skipped == STEPS_PER_SEEK) {
                    return afterGap(place.token());
                }
            } else if (entry.kind().hasRecord() && (!skipsStart || place.compareTo(start) != 0)) {
                skipped = 0;
                recordOf(entry).ifPresent(record -> entries.add(new Entry(place.token(), place.key(), record)));
            }
        }
        return Optional.empty();
    }

    private Optional<byte[]> recordOf(StoredEntry entry) {
        if (staysUnread(entry)) {
            return Optional.of(UNREAD);
        }
        byte[] record = entry.record();
        join.verify(record);
        return deadKeys.isDead(entry.place().key(), record, cutoffMillis) ? Optional.empty() : Optional.of(record);
    }
}
