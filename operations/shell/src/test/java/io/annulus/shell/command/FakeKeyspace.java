package io.annulus.shell.command;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.FirstOwners;
import io.annulus.api.Guarantee;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.Sibling;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.Records;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import io.annulus.api.version.Dot;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers every read with the same result, every write with success, and remembers what it was asked. */
final class FakeKeyspace implements Keyspace {

    static final Context SEEN = Context.of(new byte[] {1, 2, 3});
    static final Receipt RECEIPT = new Receipt(
            Guarantee.OVERLAP,
            7,
            2,
            1,
            1,
            List.of(new ReplicaAnswer("n1", ReplicaAnswer.Role.OWNER, ReplicaAnswer.Outcome.ACKNOWLEDGED, "SYNCED")));

    final List<String> asked = new ArrayList<>();
    final List<byte[]> keys = new ArrayList<>();
    byte[] lastKey;
    WriteOptions lastWrite;
    Optional<Instant> expires = Optional.empty();
    int siblingsAfterWrite = 1;
    private final KeyspaceSettings settings;
    private final ReadResult result;

    FakeKeyspace(KeyspaceMode mode, ReadResult result) {
        this.settings = KeyspaceSettings.of("default", mode, 3);
        this.result = result;
    }

    /** It only tells its configuration. */
    @Override
    public Records records() {
        return (Records) Proxy.newProxyInstance(
                Records.class.getClassLoader(),
                new Class<?>[] {Records.class},
                (self, method, arguments) ->
                        Map.of("maxTtlMillis", "60000", "defaultTtlMillis", "500", "feed", "true", "merge", "sum"));
    }

    static FakeKeyspace holding(String... values) {
        List<Sibling> siblings = new ArrayList<>();
        for (String value : values) {
            siblings.add(sibling(value, siblings.size() + 1));
        }
        return new FakeKeyspace(
                KeyspaceMode.CAUSAL,
                siblings.isEmpty()
                        ? new ReadResult.Absent(Context.NONE, RECEIPT)
                        : new ReadResult.Found(siblings, SEEN, RECEIPT));
    }

    static Sibling sibling(String value, long sequence) {
        return new Sibling(value.getBytes(StandardCharsets.UTF_8), new Dot(10, sequence), 1000);
    }

    @Override
    public CompletionStage<ReadResult> get(byte[] key, ReadOptions options) {
        lastKey = key;
        asked.add(
                "get " + text(key) + " " + options.level() + " " + options.replicas() + " " + options.timeoutMillis());
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public CompletionStage<TimedRead> getTimed(byte[] key, ReadOptions options) {
        return get(key, options)
                .thenApply(found -> new TimedRead(
                        found,
                        expires.map(end -> Map.of(new Dot(10, 1), end)).orElse(Map.of()),
                        expires.map(end -> Duration.between(Instant.ofEpochSecond(1), end))));
    }

    @Override
    public Keyspace withExpiry(Expiry expiry) {
        asked.add("expiry " + expiry);
        return this;
    }

    @Override
    public CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options) {
        lastKey = key;
        return write("put " + text(key) + "=" + text(value), options);
    }

    @Override
    public CompletionStage<WriteResult> delete(byte[] key, WriteOptions options) {
        lastKey = key;
        return write("delete " + text(key), options);
    }

    private CompletionStage<WriteResult> write(String what, WriteOptions options) {
        asked.add(what);
        lastWrite = options;
        return CompletableFuture.completedFuture(
                new WriteResult(new Dot(10, 9), siblingsAfterWrite, Context.of(new byte[] {4}), false, RECEIPT));
    }

    @Override
    public CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<WriteResult> change(
            byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public WriteId newWriteId(byte[] key) {
        return new WriteId(10, 9, 8, 7);
    }

    @Override
    public CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        asked.add("outcome " + text(key) + " " + id);
        return CompletableFuture.completedFuture(WriteFate.NOT_APPLIED);
    }

    @Override
    public KeyspaceSettings settings() {
        return settings;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Applies a condition of absence only. */
    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        asked.add("set " + text(key) + " if " + expected);
        boolean applied = expected == Expected.absent();
        return CompletableFuture.completedFuture(
                new ConditionalResult(applied, 9, Optional.of(key).filter(any -> !applied), RECEIPT));
    }

    @Override
    public CompletionStage<Instant> confirmedTime() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Expiry> expiry() {
        return Optional.empty();
    }

    @Override
    public Leases leases() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FirstOwners firstOwners(int n) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<KeyResult<ReadResult>>> getAll(List<byte[]> keys, ReadOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> putAll(
            List<Map.Entry<byte[], byte[]>> entries, WriteOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> deleteAll(List<byte[]> keys, WriteOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Chunk<Item>> iterate(Cursor cursor, ReadOptions options) {
        return CompletableFuture.completedFuture(new Chunk<>(items(), Optional.empty()));
    }

    private List<Item> items() {
        return keys.stream().map(key -> new Item(key, result)).toList();
    }

    @Override
    public Subscription watch(byte[] key, KeyListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Changes> changes(FeedCursor cursor) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription follow(FeedCursor cursor, KeyListener listener) {
        throw new UnsupportedOperationException();
    }
}
