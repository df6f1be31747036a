package io.annulus.http;

import static io.annulus.http.ClusterMetrics.one;
import static io.annulus.http.Metric.counter;
import static io.annulus.http.Metric.gauge;

import io.annulus.api.storage.StorageFigures;
import io.annulus.api.storage.StorageStatus.State;
import io.annulus.api.storage.TableFigures;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What the node keeps, and what that costs. */
final class StorageMetrics {

    static final List<Metric> ALL = List.of(
            gauge(
                    "annulus_storage_open",
                    "1 when the storage takes writes.",
                    one(annulus -> annulus.status().storage().state() == State.OPEN ? 1 : 0)),
            gauge(
                    "annulus_quarantined_ranges",
                    "Damaged ranges that wait to be healed from other owners.",
                    figures -> figures.storage().stream().map(storage -> Sample.of(figures.quarantined()))),
            gauge(
                    "annulus_disk_bytes",
                    "Bytes on the disk.",
                    of(storage -> Stream.of(
                            Sample.of(storage.disk().live(), "kind", "live"),
                            Sample.of(storage.disk().obsolete(), "kind", "obsolete"),
                            Sample.of(storage.disk().log(), "kind", "log"),
                            Sample.of(storage.disk().snapshots(), "kind", "snapshots")))),
            gauge("annulus_disk_usable_bytes", "Bytes that may still be written.", single(storage -> storage.disk()
                    .usable())),
            gauge(
                    "annulus_memory_bytes",
                    "Bytes in memory.",
                    of(storage -> Stream.of(
                            Sample.of(storage.memory().memtables(), "kind", "memtables"),
                            Sample.of(storage.memory().cache(), "kind", "cache"),
                            Sample.of(storage.memory().indexes(), "kind", "indexes")))),
            counter("annulus_log_bytes", "Bytes written to the commit log.", single(StorageFigures::loggedBytes)),
            counter("annulus_lookups", "Lookups that went beyond memtables.", single(storage -> storage.reads()
                    .lookups())),
            counter("annulus_blocks_read", "Blocks read from files.", single(storage -> storage.reads()
                    .blocksRead())),
            counter("annulus_blocks_cached", "Blocks found in the cache.", single(storage -> storage.reads()
                    .cacheHits())),
            counter("annulus_tables_asked", "Sorted tables read by lookups.", single(storage -> storage.reads()
                    .asked())),
            counter(
                    "annulus_tables_falsely_asked",
                    "Of these, those that did not have the key.",
                    single(storage -> storage.reads().falselyAsked())),
            gauge("annulus_table_sstables", "Sorted tables.", each(TableFigures::sstables)),
            gauge(
                    "annulus_table_entries",
                    "Entries of sorted tables, superseded ones included.",
                    each(TableFigures::entries)),
            gauge("annulus_table_tombstones", "Of these, deletes.", each(table -> table.records()
                    .tombstones())),
            gauge(
                    "annulus_table_bytes",
                    "Bytes of sorted tables and of their large values.",
                    each(TableFigures::liveBytes)),
            counter("annulus_table_user_bytes", "Bytes of keys and records written.", each(TableFigures::userBytes)),
            counter("annulus_table_flushed_bytes", "Bytes written from memtables.", each(TableFigures::flushedBytes)),
            counter(
                    "annulus_table_compacted_bytes",
                    "Bytes written by compaction.",
                    each(TableFigures::compactedBytes)));

    private StorageMetrics() {}

    private static Function<Figures, Stream<Sample>> of(Function<StorageFigures, Stream<Sample>> samples) {
        return figures -> figures.storage().stream().flatMap(samples);
    }

    private static Function<Figures, Stream<Sample>> single(ToDoubleFunction<StorageFigures> value) {
        return of(storage -> Stream.of(Sample.of(value.applyAsDouble(storage))));
    }

    private static Function<Figures, Stream<Sample>> each(ToDoubleFunction<TableFigures> value) {
        return of(storage ->
                storage.tables().stream().map(table -> Sample.of(value.applyAsDouble(table), "table", table.name())));
    }
}
