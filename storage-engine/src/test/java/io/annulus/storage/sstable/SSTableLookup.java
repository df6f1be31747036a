package io.annulus.storage.sstable;

import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.StoredEntry;
import java.util.Optional;

/** A lookup in one SSTable that takes the engine's steps on the calling thread. */
public final class SSTableLookup {

    private SSTableLookup() {}

    /** Searches memory, then the page cache, and then reads the file. */
    public static Optional<StoredEntry> get(SSTable table, EntryKey place) {
        Answer answer = table.cached(place);
        answer = answer.isMissing() ? table.resident(place, Integer.MAX_VALUE) : answer;
        if (!answer.isMissing()) {
            return answer.entry();
        }
        BlockRef block = table.blockOf(place)
                .orElseGet(() -> table.loadPage(table.pageOf(place)).find(place));
        return table.load(block).find(place);
    }
}
