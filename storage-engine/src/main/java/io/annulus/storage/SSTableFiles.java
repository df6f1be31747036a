package io.annulus.storage;

import io.annulus.storage.compaction.Outputs;
import io.annulus.storage.file.Directory;
import io.annulus.storage.file.OutputFile;
import io.annulus.storage.file.ScarceException;
import io.annulus.storage.file.TrickleSyncedFile;
import io.annulus.storage.manifest.Manifest;
import io.annulus.storage.manifest.TableManifest;
import io.annulus.storage.merge.EntryCursor;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.sstable.BlockStore;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableInfo;
import io.annulus.storage.sstable.SSTableLayout;
import io.annulus.storage.sstable.SSTableSpec;
import io.annulus.storage.sstable.SSTableWriter;
import io.annulus.storage.sstable.Summarizer;
import io.annulus.storage.sstable.Summary;
import io.annulus.storage.value.ValueSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes and opens the files of sorted tables, and numbers them. Owned by the store thread. */
final class SSTableFiles {

    private static final Pattern NUMBERED = Pattern.compile("([0-9]{10,18})\\.(sst|val)");

    private final Directory directory;
    private final BlockStore blocks;
    private final int separateBytes;

    /** Taken from by the store and compaction threads. */
    private final AtomicLong nextFile;

    /** Numbers that cannot be used because an entry has their name; set before the store thread works. */
    private volatile Set<Long> occupied = Set.of();

    /** {@code separateBytes} is the size from which a record goes into a value file. */
    SSTableFiles(Directory directory, BlockStore blocks, int separateBytes, long nextFile) {
        this.directory = directory;
        this.blocks = blocks;
        this.separateBytes = separateBytes;
        this.nextFile = new AtomicLong(nextFile);
    }

    /** Takes a number for a new file; any thread. */
    long takeNumber() {
        long number = nextFile.getAndIncrement();
        while (occupied.contains(number)) {
            number = nextFile.getAndIncrement();
        }
        return number;
    }

    /** Deletes the SSTables that the manifest does not name; before the store thread works. */
    void tidy(Manifest manifest) throws IOException {
        Set<String> named = new HashSet<>();
        manifest.sstables().forEach(info -> named.add(info.fileName()));
        for (String name : directory.list()) {
            if (name.endsWith(SSTableInfo.SUFFIX) && !named.contains(name)) {
                directory.delete(name);
            }
        }
        directory.sync();
    }

    /** Avoids the numbers of leftovers that could not be deleted, and of foreign folders that are named like our files. */
    void skipNumbersIn(List<Directory> folders) throws IOException {
        Set<Long> numbers = new HashSet<>();
        for (Directory folder : folders) {
            List<String> names = new ArrayList<>(folder.list());
            names.addAll(folder.foreign());
            for (String name : names) {
                Matcher numbered = NUMBERED.matcher(name);
                if (numbered.matches() && Long.parseLong(numbered.group(1)) >= nextNumber()) {
                    numbers.add(Long.valueOf(numbered.group(1)));
                }
            }
        }
        occupied = numbers;
    }

    /** The number that the next one gets. */
    long nextNumber() {
        return nextFile.get();
    }

    /** Opens the sorted tables of the manifest; before the store thread works. */
    Map<Integer, List<SSTable>> openAll(Manifest manifest) throws IOException {
        Map<Integer, List<SSTable>> opened = new TreeMap<>();
        try {
            for (TableManifest table : manifest.tables().values()) {
                List<SSTable> sstables = new ArrayList<>();
                opened.put(table.number(), sstables);
                for (SSTableInfo info : table.sstables()) {
                    sstables.add(SSTable.open(directory, info, blocks));
                }
            }
        } catch (ScarceException e) {
            opened.values().forEach(sstables -> sstables.forEach(SSTable::release));
            throw e;
        }
        return opened;
    }

    /**
     * Writes memtables out, and opens what was written.
     *
     * @param advanced takes how many entries more were written
     * @param opened takes what was opened, to be discarded when it does not come to be named
     */
    List<Optional<SSTable>> write(FlushJob job, FlushPacing pacing, LongConsumer advanced, List<SSTable> opened)
            throws IOException {
        List<Optional<SSTable>> written = new ArrayList<>();
        for (FlushJob.Unit unit : job.units()) {
            written.add(unit.memtable().isEmpty() ? Optional.empty() : Optional.of(write(unit, pacing)));
            written.get(written.size() - 1).ifPresent(opened::add);
            advanced.accept(unit.memtable().count());
        }
        directory.sync();
        return written;
    }

    private SSTable write(FlushJob.Unit unit, FlushPacing pacing) throws IOException {
        LsmTable table = unit.table();
        SSTableSpec spec = new SSTableSpec(
                takeNumber(),
                table.number(),
                table.name(),
                SSTableLayout.of(table.options()),
                unit.memtable().count(),
                unit.firstSequence(),
                unit.lastSequence());
        String name = SSTableInfo.fileName(spec.number());
        try {
            return opened(write(unit, pacing, spec, name));
        } catch (ScarceException e) {
            delete(spec.number());
            throw e;
        }
    }

    /** Deletes tables that were not opened; what cannot be removed now the next start removes, and is told in one sentence. */
    Optional<String> delete(List<SSTableInfo> tables) {
        Optional<String> trouble = Optional.empty();
        for (SSTableInfo table : tables) {
            try {
                delete(table.number());
            } catch (IOException e) {
                trouble = Optional.of("obsolete SSTable " + table.fileName() + " could not be deleted: " + e);
            }
        }
        return trouble;
    }

    /** Deletes a table that was not opened, and the large records that were written for it. */
    private void delete(long number) throws IOException {
        directory.delete(SSTableInfo.fileName(number));
        blocks.values().delete(number);
    }

    private SSTableInfo write(FlushJob.Unit unit, FlushPacing pacing, SSTableSpec spec, String name)
            throws IOException {
        LsmTable table = unit.table();
        try (ValueSink values = values(spec, Set.of());
                OutputFile file = new TrickleSyncedFile(directory.create(name))) {
            SSTableWriter writer = new SSTableWriter(spec, file, blocks.codec());
            EntryCursor entries = unit.memtable().flushCursor();
            Summarizer summary = new Summarizer(table.join(), Summary.UNKNOWN);
            Overwrites overwrites = table.overwritesIn(unit.memtable());
            while (entries.next()) {
                StoredEntry entry = entries.entry();
                if (entry.kind().hasRecord()) {
                    table.join().verify(entry.record());
                }
                StoredEntry placed = overwrites.marked(values.placed(entry)).ranked(table.join());
                summary.add(placed);
                writer.add(placed);
                pacing.afterEntry();
            }
            SSTableInfo info = writer.finish(summary.summary());
            values.finish();
            return info;
        }
    }

    /** Where a compaction writes. Each of its SSTables copies about {@code limitBytes} at most out of the relocated value files. */
    Outputs outputs(LsmTable table, Set<Long> relocated, long limitBytes) {
        return new Outputs(
                directory,
                blocks.codec(),
                table.number(),
                table.name(),
                SSTableLayout.of(table.options()),
                this::takeNumber,
                spec -> values(spec, relocated).relocatingAtMost(limitBytes));
    }

    /** Takes the large records of a sorted table that is being made; any thread. */
    private ValueSink values(SSTableSpec spec, Set<Long> relocated) {
        return blocks.values().sink(spec.number(), spec.layout().compression(), separateBytes, relocated);
    }

    /** Opens what was written, and checks that it can be read. */
    SSTable opened(SSTableInfo info) throws IOException {
        SSTable sstable = SSTable.open(directory, info, blocks);
        if (sstable.damage().isPresent()) {
            throw new IOException(
                    "a newly written SSTable is corrupt when read back",
                    sstable.damage().get());
        }
        return sstable;
    }

    /** Deletes tables that nothing names, since there was no room to name them. */
    static void discard(List<SSTable> written, IOException cause) {
        try {
            written.forEach(SSTable::releaseObsolete);
        } catch (UncheckedIOException e) {
            // The next start removes it.
            cause.addSuppressed(e);
        }
    }
}
