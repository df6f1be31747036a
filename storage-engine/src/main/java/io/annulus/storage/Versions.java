package io.annulus.storage;

import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.memtable.Memtable;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.quarantine.Healed;
import io.annulus.storage.sstable.Answer;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableInfo;
import io.annulus.storage.sstable.Summary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What the runs of one view say of a key, from the newest on and no further than the first entry that hides what is older. One
 * thread.
 */
final class Versions {

    /** Searches only the block cache; any thread. */
    static final Blocks CACHED_BLOCKS = (run, table, place) -> table.cached(place);

    private final EntryKey place;
    private Optional<StoredEntry> newest = Optional.empty();

    /** What lies under the newest; most keys have nothing there. */
    private List<Older> older = List.of();

    private final RecordJoin join;

    /** The greatest rank of a record that was found. */
    private long rank = RecordJoin.NO_RANK;

    /** SSTables that the walk came to, or skipped by their token range. */
    private int runs;

    /** Those of them that had to be asked. */
    private int asked;

    /** Those of them that did not have the key. */
    private int empty;

    /** The memtable with the newest entry, if only a join shows whether the older runs add to that. */
    private Optional<Memtable> unmarked = Optional.empty();

    private boolean isEnded;
    private boolean isComplete = true;

    /** Looks into blocks for a walk over the runs. */
    @FunctionalInterface
    interface Blocks {

        /**
         * What a block of a run says of the key; when it is missing the walk goes on, and is not complete.
         *
         * @param run which of the tables that {@link TablesByToken#near} lists for the key
         * @throws io.annulus.spi.storage.CorruptDataException when the block is damaged
         */
        Answer find(int run, SSTable table, EntryKey place);
    }

    /**
     * What lies under the newest entry.
     *
     * @param mostRank no record where it lies has a greater one
     */
    private record Older(StoredEntry entry, long mostRank) {}

    private Versions(EntryKey place, RecordJoin join) {
        this.place = place;
        this.join = join;
    }

    /**
     * Goes over the runs of a view, but for those that a healed range hides, and sorted tables all records of which are of lower
     * rank than one that was found: they add nothing to it (Cassandra's reads leave out by timestamps, too).
     *
     * @throws io.annulus.spi.storage.CorruptDataException when a run that nothing newer hides cannot be read; when the walk was
     *     not complete so far, something newer may still do so
     */
    static Versions of(TableView view, Healed healed, EntryKey place, RecordJoin join, Blocks blocks) {
        Versions versions = new Versions(place, join);
        versions.add(view.active().lookUp(place), Summary.ANY_RANK);
        if (versions.newest.isPresent() && !versions.isEnded && versions.rank == RecordJoin.NO_RANK) {
            versions.unmarked = Optional.of(view.active());
        }
        List<Memtable> frozen = view.frozen();
        for (int i = 0; i < frozen.size() && !versions.isEnded; i++) {
            versions.add(frozen.get(i).getUnlessOutranked(place, versions.rank), Summary.ANY_RANK);
        }
        List<SSTable> tables = view.sstables();
        int[] near = view.byToken().near(place.token());
        for (int run = 0; run < near.length && !versions.isEnded; run++) {
            SSTable table = tables.get(near[run]);
            versions.runs = near[run] + 1;
            if (table.summary().mostRank() >= versions.rank && isCandidate(table, healed, place)) {
                versions.look(run, table, blocks);
            }
        }
        if (!versions.isEnded) {
            versions.runs = tables.size();
        }
        return versions;
    }

    /** The runs that may have a key, by name and the newest first; those of lower rank than what newer ones have are among them. */
    static List<String> whereToLook(TableView view, Healed healed, EntryKey place) {
        List<String> places = new ArrayList<>();
        if (view.isInMemtable(place)) {
            places.add("memtable");
        }
        for (SSTable table : view.sstables()) {
            if (isCandidate(table, healed, place)) {
                places.add(SSTableInfo.fileName(table.info().number()));
            }
        }
        return places;
    }

    /** Quarantines the place in each table whose record was looked at and does not match its own checksum. */
    void blame(TableView view, Healed healed, Blocks blocks) {
        int[] near = view.byToken().near(place.token());
        for (int run = 0; run < near.length && near[run] < runs; run++) {
            SSTable table = view.sstables().get(near[run]);
            if (isCandidate(table, healed, place)) {
                blocks.find(run, table, place).entry().ifPresent(entry -> blame(table, entry));
            }
        }
    }

    private void blame(SSTable table, StoredEntry entry) {
        if (entry.kind().hasRecord()) {
            try {
                join.verify(entry.record());
            } catch (CorruptRecordException e) {
                table.rejected(entry.place(), e);
            }
        }
    }

    /** Whether no block was missing. */
    boolean isComplete() {
        return isComplete;
    }

    /** Whether the record is made without reading value files. */
    boolean isInMemory() {
        boolean isInMemory = newest.isEmpty() || newest.get().isInMemory();
        for (Older under : older) {
            isInMemory &= under.entry.isInMemory();
        }
        return isInMemory;
    }

    /** The most bytes that {@link #record} reads from value files. */
    long bytesInFiles() {
        return newest.map(Versions::bytesInFile).orElse(0L)
                + older.stream().mapToLong(under -> bytesInFile(under.entry)).sum();
    }

    private static long bytesInFile(StoredEntry entry) {
        return entry.isInMemory() ? 0 : entry.pointer().orElseThrow().length();
    }

    /** Bytes to be joined, when all is in memory. */
    long bytesToJoin() {
        long bytes = 0;
        if (!older.isEmpty()) {
            bytes = newest.get().record().length;
            for (Older under : older) {
                bytes += under.entry.record().length;
            }
        }
        return bytes;
    }

    /** Takes note of what the walk cost. */
    void count(ReadCounts counts) {
        if (asked > 0) {
            counts.lookup(runs, asked);
            counts.falselyAsked(empty);
        }
    }

    /**
     * The record: all entries laid over each other, and checked.
     *
     * @throws CorruptRecordException when it does not match its own checksum, or cannot be joined
     * @throws io.annulus.storage.merge.ValueGoneException when a value file was deleted: then a newer view has the answer
     */
    Optional<byte[]> record() {
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        StoredEntry found = newest.get().inMemory();
        for (Older under : older) {
            // A value file is read only where its record may count.
            if (under.mostRank >= found.rank(join)) {
                found = found.over(under.entry, join).inMemory();
            }
        }
        Optional<byte[]> record = found.live();
        if (record.isPresent()) {
            join.verify(record.get());
            if (unmarked.isPresent() && Arrays.equals(record.get(), newest.get().record())) {
                unmarked.get().markComplete(place);
            }
        }
        return record;
    }

    /** The verified record, if the key's only version is in a value file and that value is cached. Touches no file. */
    Optional<byte[]> cachedLargeRecord() {
        Optional<byte[]> record = isLarge() ? newest.get().cachedRecord() : Optional.empty();
        try {
            record.ifPresent(join::verify);
            return record;
        } catch (CorruptRecordException e) {
            // Quarantining it reads files, so that is left to the read thread, where record() fails in the same way.
            return Optional.empty();
        }
    }

    /** Whether there is one record alone, in a value file. */
    private boolean isLarge() {
        return newest.isPresent() && older.isEmpty() && !newest.get().isInMemory();
    }

    static boolean isCandidate(SSTable table, Healed healed, EntryKey place) {
        return table.mayContain(place.token())
                && !healed.hides(place.token(), table.info().lastSequence());
    }

    private void look(int run, SSTable table, Blocks blocks) {
        asked++;
        Answer answer = blocks.find(run, table, place);
        if (answer.isMissing()) {
            isComplete = false;
        } else {
            empty += answer.entry().isEmpty() ? 1 : 0;
            add(answer.entry(), table.summary().mostRank());
        }
    }

    /** Where the entry lies no record has a greater rank than {@code mostRank}. */
    private void add(Optional<StoredEntry> entry, long mostRank) {
        if (entry.isEmpty()) {
            return;
        }
        if (newest.isEmpty()) {
            newest = entry;
        } else {
            older = older.isEmpty() ? new ArrayList<>() : older;
            older.add(new Older(entry.get(), mostRank));
        }
        isEnded = entry.get().kind().hidesOlder();
        rank = Math.max(rank, entry.get().rank(join));
    }
}
