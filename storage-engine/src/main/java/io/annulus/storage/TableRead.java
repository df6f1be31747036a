package io.annulus.storage;

import io.annulus.spi.runtime.Completion;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.quarantine.Healed;
import java.util.Optional;

/** The read of one key, which begins on the event loop or on a lookup thread, and ends on the loop. One thread at a time. */
final class TableRead implements LookupBatches.Job {

    /** @param report empty unless memory had the whole answer */
    private record Search(Healed healed, Lookup lookup, Optional<Runnable> report) {}

    private final LsmTable table;
    private final Reads reads;
    private final EntryKey place;
    private final Completion<Optional<byte[]>> completion;
    private Optional<Search> search = Optional.empty();

    TableRead(LsmTable table, Reads reads, EntryKey place, Completion<Optional<byte[]>> completion) {
        this.table = table;
        this.reads = reads;
        this.place = place;
        this.completion = completion;
    }

    /** Looks the key up on the event loop. */
    void run() {
        if (table.isClosed()) {
            completion.onFailure(Refusal.closed());
        } else {
            reads.end(lookUp(table.healed()), this::run, completion);
        }
    }

    /** The repaired ranges are read before the view, so that the view holds the records that repaired them. */
    private Lookup lookUp(Healed healed) {
        return new Lookup(table.view(), healed, place, table.join(), reads.loads());
    }

    @Override
    public void search() {
        Healed healed = table.healed();
        Lookup lookup = lookUp(healed);
        Optional<Runnable> report = Optional.empty();
        if (lookup.isComplete() && lookup.isLight()) {
            lookup.count(reads.counts());
            report = Optional.of(Reads.outcome(lookup::record, completion));
        }
        search = Optional.of(new Search(healed, lookup, report));
    }

    /** A range that was dropped during the search may have been gone from only some of its SSTables. */
    @Override
    public void end(boolean isCurrent) {
        if (!isCurrent || search.isEmpty() || search.get().healed() != table.healed() || table.isClosed()) {
            run();
        } else if (search.get().report().isPresent()) {
            search.get().report().get().run();
        } else {
            reads.end(search.get().lookup(), this::run, completion);
        }
    }
}
