package io.annulus.replication.keyspace;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.LimitExceededException;
import io.annulus.api.Operation;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.DataIdentity;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.CorruptRecordException;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.read.ReadResults;
import io.annulus.replication.scan.DecidedScan;
import io.annulus.replication.scan.PageScan;
import io.annulus.replication.scan.ScanHandler;
import io.annulus.replication.write.PutCommand;
import io.annulus.spi.consensus.LeaseBreaks;
import io.annulus.spi.consensus.LeaseKeys;
import io.annulus.spi.ring.Generation;
import io.annulus.spi.version.RecordKinds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** The batches and iterations of one consumer's handle. Any thread; never blocks. */
final class ManyKeys implements Records {
    private final StoreKeyspace store;
    private final KeyspaceParts parts;
    private final Access access;

    ManyKeys(StoreKeyspace store, KeyspaceParts parts, Access access) {
        this.store = store;
        this.parts = parts;
        this.access = access;
    }

    /** Runs an operation for each key, which gets the key's index. */
    <T> StoreStage<List<KeyResult<T>>> each(
            List<byte[]> keys, int timeoutMillis, IntFunction<CompletionStage<T>> operation) {
        return each(keys, timeoutMillis, KeyResult.MOST_READ_BYTES, operation);
    }

    /** The stage of several steps, which ends even if their callbacks cannot run. */
    <T> StoreStage<T> compound(CompletionStage<T> steps, int timeoutMillis) {
        StoreStage<T> stage = new StoreStage<>(access.callbacks());
        long endNanos = parts.node().now() + TimeUnit.MILLISECONDS.toNanos(3L * store.orDefault(timeoutMillis));
        PacedBatch.failWhenStarved(stage, () -> parts.node().now() - endNanos > 0);
        steps.whenComplete((result, failure) -> {
            if (failure == null) {
                stage.complete(result);
            } else {
                stage.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
        return stage;
    }

    <T> StoreStage<List<KeyResult<T>>> each(
            List<byte[]> keys, int timeoutMillis, long mostReadBytes, IntFunction<CompletionStage<T>> operation) {
        checkKeys(keys);
        return new PacedBatch<>(
                        parts.node(),
                        access.callbacks(),
                        keys,
                        store.orDefault(timeoutMillis),
                        mostReadBytes,
                        operation)
                .start();
    }

    private static void checkKeys(List<byte[]> keys) {
        if (keys.size() > KeyResult.MOST_KEYS) {
            throw new IllegalArgumentException("The batch has " + keys.size() + " keys; the limit is "
                    + KeyResult.MOST_KEYS + ". Nothing was applied. Split the batch.");
        }
        Set<ByteBuffer> distinct = new HashSet<>(2 * keys.size());
        for (byte[] key : keys) {
            Operations.checkKey(key);
            if (!distinct.add(ByteBuffer.wrap(key))) {
                throw new IllegalArgumentException("The key at index " + distinct.size()
                        + " of the batch repeats an earlier one. Nothing was applied. List each key once.");
            }
        }
    }

    CompletionStage<List<KeyResult<WriteResult>>> putAll(
            List<Map.Entry<byte[], byte[]>> entries, WriteOptions options) {
        ArgumentChecks.checkBatch(options);
        List<byte[]> keys = entries.stream().map(Map.Entry::getKey).toList();
        List<byte[]> values = entries.stream()
                .map(entry -> Objects.requireNonNull(entry.getValue(), "value"))
                .toList();
        keys.stream().limit(1).forEach(key -> store.checks().checkWrite(key, options));
        return each(keys, options.timeoutMillis(), index -> store.put(keys.get(index), values.get(index), options));
    }

    StoreStage<Chunk<Item>> iterate(Cursor cursor, ReadOptions options, UnaryOperator<ReadResult> merge) {
        if (options.level() == ReadOptions.Level.ATOMIC
                || options.level() == ReadOptions.Level.BOUNDED
                || options.session().isPresent()
                || options.fallback().isPresent()) {
            throw new IllegalArgumentException(
                    "An iteration cannot be atomic or bounded, or have a session or a fallback. Set only R and a timeout.");
        }
        StoreStage<Chunk<Item>> stored = iterateStored(cursor, options, merge);
        if (!store.settings().linearizable()) {
            return stored;
        }
        StoredLeases leases = new StoredLeases(store, parts, access, this);
        return compound(
                stored.thenCompose(page -> leases.hiddenFrom(page, cursor, options.timeoutMillis())),
                options.timeoutMillis());
    }

    /** Includes leases. */
    StoreStage<Chunk<Item>> iterateStored(Cursor cursor, ReadOptions options, UnaryOperator<ReadResult> merge) {
        return scan(cursor, options, PageScan::start)
                .mapped(page -> new Chunk<>(
                        page.scanned().items().stream()
                                .map(each -> new Item(
                                        each.key(),
                                        ReadResults.of(
                                                parts.versioning().view(each.record()),
                                                each.receipt(),
                                                page.nowMillis())))
                                .filter(item -> item.result() instanceof ReadResult.Found)
                                .map(item ->
                                        cursor.isKeysOnly() ? item : new Item(item.key(), merge.apply(item.result())))
                                .toList(),
                        page.scanned().next()));
    }

    @Override
    public CompletionStage<Chunk<StoredRecord>> read(Cursor cursor) {
        if (cursor.isKeysOnly()) {
            throw new IllegalArgumentException(
                    "Whole records cannot be read with a cursor for keys only. Use one without keysOnly().");
        }
        return scan(cursor, ReadOptions.quorum(), PageScan::startAtAllOwners)
                .mapped(page -> new Chunk<>(
                        page.scanned().items().stream()
                                .map(each -> open(
                                        each.key(), parts.versioning().withoutExpired(each.record(), page.nowMillis())))
                                .filter(record -> !isLease(record))
                                .toList(),
                        page.scanned().next()));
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
        return importing(opened, index -> {
            StoredRecord record = opened.get(index);
            record.values().forEach(value -> store.checks().checkSize(value.bytes(), WriteOptions.defaults()));
            checkAge(asOfMillis, wallMillis());
            return store.settings().linearizable()
                    ? putIfAbsent(record)
                    : ImportedRecords.join(store, parts.versioning(), record, own -> replicate(own, asOfMillis));
        });
    }

    /** Fencing tokens must not fall when an application follows its data to this ring. */
    private CompletionStage<List<KeyResult<Receipt>>> importing(
            List<StoredRecord> records, IntFunction<CompletionStage<Receipt>> write) {
        List<byte[]> keys = records.stream().map(StoredRecord::key).toList();
        if (!store.settings().linearizable() || parts.node().ring().featureLevel() >= FeatureLevel.THIRD) {
            return each(keys, 0, write);
        }
        checkKeys(keys);
        StoreStage<Ring> ready = parts.operations()
                .run(
                        store.settings().name(),
                        access,
                        Operation.GET,
                        0,
                        store.orDefault(0),
                        (keyspace, leftMillis, done) -> {
                            parts.node().ring().requireSecondLevel("A linearizable keyspace");
                            parts.leases().clockTokens().require(leftMillis, done);
                        });
        return compound(ready.thenCompose(ring -> each(keys, 0, write)), 0);
    }

    private boolean isLease(StoredRecord record) {
        return store.settings().linearizable() && LeaseKeys.isLease(record);
    }

    @Override
    public CompletionStage<Optional<String>> refusalOfJoin(StoredRecord record) {
        Optional<String> refusal = wrongMode(record.record())
                .or(() -> store.settings().linearizable() ? refusalOfOverwrite(record) : limits().ofJoin(record));
        return refusal.isPresent() || store.settings().linearizable()
                ? CompletableFuture.completedStage(refusal)
                : ImportedRecords.conflictOf(store, parts.versioning(), record);
    }

    @Override
    public Optional<String> refusalOfOverwrite(StoredRecord record) {
        return limits().ofPuts(record.key(), live(record), wallMillis());
    }

    private RecordLimits limits() {
        return new RecordLimits(store.settings(), access.mostBytes());
    }

    @Override
    public CompletionStage<DataIdentity> identity() {
        return parts.operations()
                .run(
                        store.settings().name(),
                        access,
                        Operation.GET,
                        0,
                        store.orDefault(0),
                        (keyspace, leftMillis, done) -> done.onResult(identityOf(keyspace)));
    }

    /** A restored ring uses its epochs again, and a copy of a cluster may have its store ids. Times and addresses tell them apart. */
    private DataIdentity identityOf(KeyspaceState keyspace) {
        // Fails as any operation does on a node without a ring.
        parts.node().ring().place(keyspace, Cursor.start().first());
        Ring ring = parts.node().ring().state().ring().orElseThrow();
        long restoredMillis = new LeaseBreaks(ring.agreed()).restoredMillis();
        return new DataIdentity(
                hashOf(keyspace.wireName() + " "
                        + Generation.of(ring.agreed(), keyspace.name()).millis()),
                ring.members().stream()
                        .map(member -> hashOf(member.storeId() + " " + member.endpoint() + " " + restoredMillis))
                        .toList());
    }

    private static long hashOf(String text) {
        return Token.of(text.getBytes(StandardCharsets.UTF_8)).high();
    }

    /** A purge follows the retention by the quiet time, which outlasts the write that passes this check. */
    private void checkAge(long asOfMillis, long nowMillis) {
        long keepMillis = parts.retention().keepMillis();
        if (keepMillis > 0 && asOfMillis < nowMillis - keepMillis) {
            throw new LimitExceededException(
                    "The records are " + TimeUnit.MILLISECONDS.toHours(nowMillis - asOfMillis)
                            + " hours old, but deletes are remembered for " + TimeUnit.MILLISECONDS.toHours(keepMillis)
                            + " hours, so they could bring deleted keys back. The key was not applied."
                            + " Use a newer export, or accept that with merge-any-age.",
                    Receipt.none(0));
        }
    }

    @Override
    public StoredRecord open(byte[] key, byte[] record) {
        try {
            return new StoredRecord(
                    key,
                    record,
                    parts.versioning().view(record).siblings().stream()
                            .map(value -> new StoredValue(value.value(), value.expiryMillis()))
                            .toList());
        } catch (CorruptRecordException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public CompletionStage<List<KeyResult<Receipt>>> overwrite(List<StoredRecord> records) {
        List<StoredRecord> own = List.copyOf(records);
        if (store.settings().mode() != KeyspaceMode.CAUSAL
                && own.stream().anyMatch(record -> record.values().size() > 1)) {
            throw new IllegalArgumentException(
                    "A key has siblings, which keyspace '" + store.settings().name()
                            + "' cannot hold. Nothing was applied. Resolve them first, or use a causal keyspace.");
        }
        StoreKeyspace exact = store.withoutDefaultTtl();
        return importing(own, index -> overwrite(own.get(index).record().length == 0 ? store : exact, own.get(index)));
    }

    private CompletionStage<Receipt> overwrite(StoreKeyspace target, StoredRecord record) {
        List<StoredValue> values = ImportedRecords.inWriteOrder(live(record));
        if (values.isEmpty()) {
            return CompletableFuture.completedStage(Receipt.none(0));
        }
        refusalOfOverwrite(record).ifPresent(why -> {
            throw new LimitExceededException("The key was not applied. " + why, Receipt.none(0));
        });
        CompletionStage<WriteResult> last = target.put(
                record.key(), values.get(0).bytes(), WriteOptions.overwriting().withTtlMillis(ttlOf(values.get(0))));
        for (StoredValue sibling : values.subList(1, values.size())) {
            last = last.thenCompose(before -> target.put(
                            record.key(),
                            sibling.bytes(),
                            WriteOptions.defaults().withTtlMillis(ttlOf(sibling)))
                    .exceptionally(failure -> {
                        throw new OutcomeUnknownException(
                                "The key has only some of its siblings now. Write it again. Cause: "
                                        + failure.getMessage(),
                                before.receipt());
                    }));
        }
        return last.thenApply(WriteResult::receipt);
    }

    /** Earlier releases also exported leases, which belong to their ring. */
    private List<StoredValue> live(StoredRecord record) {
        return record.values().stream()
                .filter(any -> !isLease(record))
                .filter(value -> value.expiryMillis() == 0 || value.expiryMillis() > wallMillis())
                .toList();
    }

    private long ttlOf(StoredValue value) {
        return value.expiryMillis() == 0 ? 0 : Math.max(1, value.expiryMillis() - wallMillis());
    }

    private long wallMillis() {
        return parts.node().runtime().time().wallMillis();
    }

    private Optional<String> wrongMode(byte[] record) {
        if (!RecordKinds.fits(store.settings().kind(), parts.versioning(), record)) {
            return Optional.of("The record is not from a keyspace with mode "
                    + store.settings().modeText() + ". Nothing was applied. Write its values as new ones instead.");
        }
        return Optional.empty();
    }

    @Override
    public Duration tombstoneRetention() {
        return Duration.ofMillis(parts.retention().leastKeepMillis());
    }

    private record Timed(Chunk<PageScan.Scanned> scanned, long nowMillis) {}

    private StoreStage<Timed> scan(Cursor cursor, ReadOptions options, BiConsumer<PageScan, Cursor> start) {
        return parts.operations()
                .run(
                        store.settings().name(),
                        access,
                        Operation.GET,
                        ScanHandler.PAGE_BYTES,
                        store.orDefault(options.timeoutMillis()),
                        (keyspace, leftMillis, done) -> start.accept(
                                scanOf(keyspace, cursor, options.withTimeoutMillis(leftMillis), done), cursor));
    }

    private PageScan scanOf(KeyspaceState keyspace, Cursor cursor, ReadOptions options, Completion<Timed> done) {
        NodeContext node = parts.node();
        Completion<Chunk<PageScan.Scanned>> timed =
                Completion.of(page -> done.onResult(new Timed(page, node.clock().millis())), done::onFailure);
        DecidedScan decided = new DecidedScan(
                node, parts.consensus(), parts.versioning(), keyspace, cursor, options.timeoutMillis(), timed);
        return new PageScan(node, parts.reads(), parts.versioning(), keyspace, options, decided);
    }

    /** Ballots belong to their ring, so only the value can move. */
    private CompletionStage<Receipt> putIfAbsent(StoredRecord record) {
        return live(record).stream()
                .findAny()
                .map(value -> store.withoutDefaultTtl()
                        .compareAndSet(
                                record.key(),
                                Expected.absent(),
                                Optional.of(value.bytes()),
                                WriteOptions.defaults().withTtlMillis(ttlOf(value)))
                        .thenApply(ConditionalResult::receipt))
                .orElseGet(() -> CompletableFuture.completedFuture(Receipt.none(0)));
    }

    /** The record's writes are not counted here, so with a bound on versions it must reach every owner. */
    private CompletionStage<Receipt> replicate(StoredRecord record, long asOfMillis) {
        return parts.operations()
                .run(
                        store.settings().name(),
                        access,
                        Operation.PUT,
                        record.record().length,
                        store.orDefault(0),
                        (keyspace, leftMillis, done) -> {
                            checkAge(asOfMillis, parts.node().clock().millis());
                            Token token = Token.of(record.key());
                            PutCommand command = keyspace.rules().isBounded()
                                    ? PutCommand.toAllOwners(token, record.key(), leftMillis)
                                    : PutCommand.ofRecord(token, record.key(), leftMillis);
                            parts.node()
                                    .clock()
                                    .observe(parts.versioning()
                                            .floor(record.record())
                                            .timestamp());
                            if (!parts.writes()
                                    .replicate(
                                            keyspace,
                                            parts.node().ring().place(keyspace, token),
                                            command,
                                            record.record(),
                                            done)) {
                                throw new UnavailableException(
                                        "Too few owners of the key are reachable. The record was not applied. Start them, and retry.",
                                        Receipt.none(0));
                            }
                        });
    }
}
