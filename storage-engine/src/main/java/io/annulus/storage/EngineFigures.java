package io.annulus.storage;

import io.annulus.spi.storage.StorageFigures;
import io.annulus.spi.storage.TableFigures;
import io.annulus.storage.cache.BlockCache;
import io.annulus.storage.manifest.TableManifest;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableInfo;
import io.annulus.storage.sstable.Summary;
import io.annulus.storage.value.ValueUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Gathers the figures of an engine; any thread. */
record EngineFigures(
        EngineParts parts,
        TableStore store,
        CommitPipeline pipeline,
        EngineSnapshots snapshots,
        AtomicLong memory,
        ReadCounts reads) {

    /**
     * The figures.
     *
     * @param open the tables that were opened, by name
     * @param unopened the SSTables of the other tables, by table number
     */
    StorageFigures of(Map<String, LsmTable> open, Map<Integer, List<SSTable>> unopened) {
        SortedMap<String, TableFigures> tables = new TreeMap<>();
        for (TableManifest table : store.manifest().tables().values()) {
            tables.put(table.name(), unopened(table, unopened.getOrDefault(table.number(), List.of())));
        }
        open.forEach((name, table) -> tables.put(name, opened(table)));
        BlockCache.Figures cache = store.cacheFigures();
        return new StorageFigures(
                List.copyOf(tables.values()),
                disk(tables),
                new StorageFigures.Memory(
                        memory.get(),
                        cache.heapBytes(),
                        tables.values().stream()
                                .mapToLong(TableFigures::indexBytes)
                                .sum()),
                reads.figures(cache),
                pipeline.loggedBytes());
    }

    private StorageFigures.Disk disk(SortedMap<String, TableFigures> tables) {
        long usable;
        try {
            usable = parts.root().usableBytes();
        } catch (IOException e) {
            // A disk that does not answer has no room that one could use.
            usable = 0;
        }
        return new StorageFigures.Disk(
                tables.values().stream().mapToLong(TableFigures::liveBytes).sum(),
                obsoleteBytes(),
                store.logBytes() + pipeline.segmentBytes(),
                snapshots.heldBytes(),
                usable);
    }

    /** A value file that only obsolete SSTables point to is all garbage. */
    private long obsoleteBytes() {
        List<SSTableInfo> obsolete = store.obsolete();
        List<ValueUse> uses = new ArrayList<>(store.manifest().values());
        obsolete.forEach(info -> info.values().forEach(use -> uses.add(new ValueUse(use.file(), 0, 0))));
        return obsolete.stream().mapToLong(SSTableInfo::sizeBytes).sum()
                + store.values().garbageBytes(uses);
    }

    private static TableFigures unopened(TableManifest table, List<SSTable> files) {
        return table(table.name(), table.sstables(), files, Summary.of(List.of()), new TableCounts());
    }

    private static TableFigures opened(LsmTable table) {
        List<SSTable> files = table.view().sstables();
        return table(
                table.name(), files.stream().map(SSTable::info).toList(), files, Summary.of(files), table.counts());
    }

    private static TableFigures table(
            String name, List<SSTableInfo> infos, List<SSTable> files, Summary summary, TableCounts counts) {
        return new TableFigures(
                name,
                infos.size(),
                records(infos, summary),
                infos.stream().mapToLong(SSTableInfo::heldBytes).sum(),
                bottomBytes(infos),
                counts.memtableBytes(),
                files.stream().mapToLong(SSTable::indexBytes).sum(),
                counts.userBytes(),
                counts.flushedBytes(),
                counts.compactedBytes());
    }

    private static TableFigures.Records records(List<SSTableInfo> sstables, Summary summary) {
        return new TableFigures.Records(
                sstables.stream().mapToLong(SSTableInfo::entries).sum(),
                summary.tombstones(),
                summary.expiring(),
                summary.firstExpiry(),
                summary.lastExpiry());
    }

    /** As RocksDB estimates it: what lies lowest supersedes nothing. */
    private static long bottomBytes(List<SSTableInfo> newestFirst) {
        List<SSTableInfo> bottom = new ArrayList<>();
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            SSTableInfo info = newestFirst.get(i);
            if (bottom.stream().noneMatch(lower -> lower.overlaps(info.first(), info.last()))) {
                bottom.add(info);
            }
        }
        return bottom.stream().mapToLong(SSTableInfo::heldBytes).sum();
    }
}
