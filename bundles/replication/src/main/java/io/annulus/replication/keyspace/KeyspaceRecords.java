package io.annulus.replication.keyspace;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.internal.file.DiskSpace;
import io.annulus.internal.file.OnDisk;
import io.annulus.internal.transfer.BackupSource;
import io.annulus.internal.transfer.DataIdentity;
import io.annulus.internal.transfer.ExportSource;
import io.annulus.internal.transfer.ImportTarget;
import io.annulus.internal.transfer.ReceivedDeletes;
import io.annulus.replication.keyspace.bulk.Batches;
import io.annulus.replication.keyspace.bulk.Pages;
import io.annulus.replication.keyspace.keys.ByKind;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.keyspace.scan.PageScan;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.purge.tombstone.ExportHistory;
import io.annulus.replication.quorum.write.Writes;
import io.annulus.spi.consensus.LossHistory;
import io.annulus.spi.metadata.AcceptedLosses;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.RingHistory;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.RecordKinds;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.loop.Completions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Exports and imports whole records for one consumer. Any thread; never blocks. */
public final class KeyspaceRecords implements Records, OnDisk, LossHistory, ExportSource, ImportTarget {
    private final Caller caller;
    private final RecordParts parts;
    private final Pages pages;
    private final RecordFormat versioning;
    private final Retention retention;
    private final ByKind<Importer> importers;

    /** The nodes that {@link #awaitStandIns} has last passed over, because they were too few to hide a write. With an owner that fails later, they can. */
    private volatile Set<NodeId> passedOver = Set.of();

    public KeyspaceRecords(CheckedKeys keys, Pages pages, Retention retention, Writes writes, RecordParts parts) {
        this.parts = parts;
        this.caller = keys.caller();
        this.pages = pages;
        this.versioning = pages.versioning();
        this.retention = retention;
        this.importers = new ByKind<>(
                new QuorumImporter(keys, retention, versioning, writes), new ConsensusImporter(keys, retention));
    }

    @Override
    public DiskSpace space() {
        return parts.disk().space();
    }

    @Override
    public long lastLossEpoch() {
        return AcceptedLosses.lastEpoch(
                caller.node().ring().agreed(), caller.settings().name());
    }

    @Override
    public CompletionStage<Chunk<StoredRecord>> read(Cursor cursor) {
        return read(cursor, PageScan::startAtAllOwners);
    }

    @Override
    public CompletionStage<Chunk<StoredRecord>> readBeyondDoubt(Cursor cursor) {
        return read(cursor, (scan, from) -> scan.startBeyondDoubt(from, passedOver));
    }

    private CompletionStage<Chunk<StoredRecord>> read(Cursor cursor, BiConsumer<PageScan, Cursor> start) {
        if (cursor.isKeysOnly()) {
            throw new IllegalArgumentException(
                    "Whole records cannot be read with a cursor for keys only. Use one without keysOnly().");
        }
        return pages.scan(caller, cursor, ReadOptions.quorum(), start).mapped(this::opened);
    }

    private Chunk<StoredRecord> opened(Pages.Page page) {
        return new Chunk<>(
                page.records().stream()
                        .map(each -> open(
                                each.key(),
                                versioning.withoutBounds(versioning.withoutExpired(each.record(), page.nowMillis()))))
                        .filter(record -> !importers.of(caller).isLease(record))
                        .toList(),
                page.next());
    }

    @Override
    public BackupSource backupSource() {
        return new BackupReads(caller, pages, parts, this::opened);
    }

    @Override
    public CompletionStage<List<KeyResult<Receipt>>> join(List<Map.Entry<byte[], byte[]>> records) {
        return join(records, Long.MAX_VALUE);
    }

    @Override
    public CompletionStage<List<KeyResult<Receipt>>> join(List<Map.Entry<byte[], byte[]>> records, long asOfMillis) {
        List<StoredRecord> opened = records.stream()
                .map(entry -> open(entry.getKey().clone(), entry.getValue()))
                .toList();
        opened.forEach(record -> wrongMode(record.record()).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        }));
        return importing(opened, (importer, record) -> {
            record.values().stream()
                    .filter(value -> value.bytes().length > caller.mostValueBytes())
                    .forEach(value -> caller.checks().checkSize(value.bytes(), WriteOptions.defaults()));
            return importer.join(record, asOfMillis);
        });
    }

    @Override
    public CompletionStage<Boolean> announceImport(long exportMillis, ReceivedDeletes received) {
        return caller.run(
                Operation.GET,
                0,
                0,
                (keyspace, leftMillis, done) -> parts.imports().announce(keyspace, exportMillis, received, done));
    }

    @Override
    public CompletionStage<Optional<Hazard>> hazardOfMerge(
            long exportMillis, ReceivedDeletes received, boolean isAnnounced) {
        return caller.run(
                Operation.GET,
                0,
                0,
                (keyspace, leftMillis, done) ->
                        parts.imports().findHazard(keyspace, exportMillis, received, isAnnounced, done));
    }

    @Override
    public boolean isReceived() {
        return parts.exports().isReceived(caller.settings().name());
    }

    @Override
    public CompletionStage<ReceivedDeletes> awaitDeletes(boolean waits) {
        return caller.run(
                Operation.GET,
                0,
                ExportHistory.MOST_MILLIS,
                (keyspace, leftMillis, done) -> parts.exports().awaitDeletes(keyspace, waits, done::onResult));
    }

    private CompletionStage<List<KeyResult<Receipt>>> importing(
            List<StoredRecord> records, BiFunction<Importer, StoredRecord, CompletionStage<Receipt>> write) {
        List<byte[]> keys = records.stream().map(StoredRecord::key).toList();
        return Batches.each(caller, keys, 0, index -> write.apply(importers.of(caller), records.get(index)));
    }

    @Override
    public CompletionStage<Optional<String>> refusalOfJoin(StoredRecord record) {
        Optional<String> refusal = wrongMode(record.record())
                .or(() -> record.values().stream()
                        .filter(value -> value.bytes().length > caller.mostValueBytes())
                        .findAny()
                        .map(value -> "It has a value of " + value.bytes().length + " bytes, but the limit is "
                                + caller.mostValueBytes() + ". Raise maxValueBytes."));
        return refusal.isPresent()
                ? CompletableFuture.completedStage(refusal)
                : importers.of(caller).refusalOfJoin(record);
    }

    @Override
    public Optional<String> refusalOfOverwrite(StoredRecord record) {
        return importers.of(caller).refusalOfOverwrite(record);
    }

    @Override
    public CompletionStage<Set<NodeId>> awaitStandIns(Duration age) {
        long ageNanos = age.toNanos();
        return caller.run(Operation.GET, 0, RecordParts.STAND_IN_MILLIS, (keyspace, leftMillis, done) -> {
            int writes = RecordParts.writesOf(caller, keyspace);
            if (keyspace.isDecidedHere(caller.node().ring().links())) {
                done.onResult(Set.of());
            } else {
                parts.standIns().await(writes, ageNanos, leftMillis, Completions.then(done, hiding -> {
                    if (hiding.size() < writes) {
                        passedOver = Set.copyOf(hiding);
                    }
                    done.onResult(hiding.size() < writes ? Set.of() : hiding);
                }));
            }
        });
    }

    @Override
    public Map<String, String> configuration() {
        Values values = caller.rules()
                .addTo(KeyspaceValues.of(caller.settings()))
                .with(KeyspaceKeys.MERGE, caller.merging().name());
        return KeyspaceKeys.FILE.settings().stream()
                .filter(setting -> setting != KeyspaceKeys.NAME)
                .collect(Collectors.toUnmodifiableMap(Setting::key, values::text));
    }

    @Override
    public CompletionStage<DataIdentity> identity() {
        return caller.run(Operation.GET, 0, 0, (keyspace, leftMillis, done) -> done.onResult(identityOf(keyspace)));
    }

    /** A restored ring uses its epochs again, and a copy of a cluster may have its store ids. Times and addresses tell them apart. */
    private DataIdentity identityOf(KeyspaceState keyspace) {
        // Fails as any operation does on a node without a ring.
        caller.node().ring().place(keyspace, Cursor.start().first());
        Ring ring = caller.node().ring().state().ring().orElseThrow();
        long restoredMillis = new RingHistory(AgreedValues.of(ring)).restoredMillis();
        return new DataIdentity(
                Generation.of(AgreedValues.of(ring), keyspace.name()).id(keyspace.wireName()),
                ring.members().stream()
                        .map(member -> hashOf(member.storeId() + " " + member.endpoint() + " " + restoredMillis))
                        .toList());
    }

    private static long hashOf(String text) {
        return Token.of(text.getBytes(StandardCharsets.UTF_8)).high();
    }

    @Override
    public StoredRecord open(byte[] key, byte[] record) {
        try {
            return new StoredRecord(
                    key,
                    record,
                    versioning.view(record).current().stream()
                            .map(value -> new StoredValue(value.value(), value.expiryMillis()))
                            .toList());
        } catch (CorruptRecordException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public CompletionStage<List<KeyResult<Receipt>>> overwrite(List<StoredRecord> records) {
        List<StoredRecord> own = List.copyOf(records);
        if (caller.settings().mode() != KeyspaceMode.CAUSAL
                && own.stream().anyMatch(record -> record.values().size() > 1)) {
            throw new IllegalArgumentException(
                    "A key has siblings, which keyspace '" + caller.settings().name()
                            + "' cannot hold. Nothing was applied. Resolve them first, or use a causal keyspace.");
        }
        return importing(own, Importer::overwrite);
    }

    private Optional<String> wrongMode(byte[] record) {
        if (!RecordKinds.fits(caller.settings().mode(), versioning, record)) {
            return Optional.of("The record is not from a keyspace with mode "
                    + caller.settings().mode().text() + ". Nothing was applied. Write its values as new ones instead.");
        }
        return Optional.empty();
    }

    @Override
    public Duration tombstoneRetention() {
        return Duration.ofMillis(retention.leastKeepMillis());
    }
}
