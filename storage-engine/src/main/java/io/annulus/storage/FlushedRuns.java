package io.annulus.storage;

import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.sstable.Answer;
import io.annulus.storage.sstable.BlockRef;
import io.annulus.storage.sstable.SSTable;
import java.util.List;
import java.util.Optional;

/** Looks keys up in the SSTables of one view, and counts the bytes that it reads. Used on the store thread, which keeps their files open. */
final class FlushedRuns {

    /** How a lookup gets a block that is not cached. */
    enum Loading {
        /** It is read and cached, because the next comparison needs it too. */
        CACHED,
        /** It is read. */
        ONCE,
        /** It is not read, and the lookup has no result. */
        NEVER
    }

    private final TableView view;
    private final Healed healed;
    private final RecordJoin join;
    private long bytesRead;

    FlushedRuns(TableView view, Healed healed, RecordJoin join) {
        this.view = new TableView(new Memtable(), List.of(), view.sstables(), view.byToken());
        this.healed = healed;
        this.join = join;
    }

    /** Without its memtables. */
    TableView view() {
        return view;
    }

    long bytesRead() {
        return bytesRead;
    }

    Versions versionsOf(EntryKey place, Loading loading) {
        return Versions.of(view, healed, place, join, (run, table, at) -> find(table, at, loading));
    }

    /** As {@link Versions#record}. */
    Optional<byte[]> recordOf(Versions versions) {
        bytesRead += versions.bytesInFiles();
        return versions.record();
    }

    Answer find(SSTable table, EntryKey place, Loading loading) {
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
