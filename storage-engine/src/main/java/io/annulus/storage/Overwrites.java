package io.annulus.storage;

import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.FlushedRuns.Loading;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.merge.ValueGoneException;
import io.annulus.storage.quarantine.Healed;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the large records of a flush that contain all older versions of their keys. Without ranks, each lookup would otherwise read all those
 * versions from their value files. Used once, on the store thread.
 */
final class Overwrites {

    /** A flush reads at most this multiple of its own size. */
    private static final int MOST_READ = 4;

    private final LsmTable table;
    private final Memtable memtable;
    private final FlushedRuns runs;

    Overwrites(LsmTable table, Memtable memtable, Healed healed) {
        this.table = table;
        this.memtable = memtable;
        this.runs = new FlushedRuns(table.view(), healed, table.join());
    }

    /** The entry as a replacement, if it overwrites an older record. */
    StoredEntry marked(StoredEntry entry) {
        boolean isWorthIt = entry.pointer().isPresent()
                && entry.kind() == EntryKind.RECORD
                && entry.rank(table.join()) == RecordJoin.NO_RANK
                && runs.bytesRead() < MOST_READ * memtable.bytes();
        // An older memtable is not among the runs, and writes may be waiting for the flush of a newer one.
        if (!isWorthIt || !table.view().frozen().equals(List.of(memtable)) || !containsOlder(entry)) {
            return entry;
        }
        memtable.markComplete(entry.place());
        return entry.with(EntryKind.REPLACEMENT);
    }

    /** False if the older record cannot be read, which its next lookup reports. */
    private boolean containsOlder(StoredEntry entry) {
        try {
            return runs.recordOf(runs.versionsOf(entry.place(), Loading.ONCE))
                    .filter(older -> Arrays.equals(table.join().join(older, entry.record()), entry.record()))
                    .isPresent();
        } catch (CorruptDataException | CorruptRecordException | StorageFullException | ValueGoneException e) {
            return false;
        }
    }
}
