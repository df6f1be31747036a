package io.annulus.replication.keyspace;

import static io.annulus.replication.keyspace.operation.ArgumentChecks.ownKey;

import io.annulus.api.Client;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Expiry;
import io.annulus.api.FirstOwners;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.Merge;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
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
import io.annulus.internal.MapObserver;
import io.annulus.replication.keyspace.bulk.Batches;
import io.annulus.replication.keyspace.feed.Notifications;
import io.annulus.replication.keyspace.feed.Subscriptions;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.keyspace.operation.ArgumentChecks;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.keyspace.operation.InForce;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.client.StoreStage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** One consumer's handle of a keyspace, with its own share of the admission limit. It validates and delegates. Any thread; never blocks. */
public final class StoreKeyspace implements Keyspace, MapObserver.Source {

    private final CheckedKeys keys;
    private final Caller caller;
    private final ArgumentChecks checks;

    private final Clients clients;
    private final TypedKeys typed;
    private final Records records;
    private final Notifications notifications;
    private final Subscriptions subscriptions;
    private final Function<Access, StoreKeyspace> handles;

    /**
     * @param typed shared by all handles of the keyspace
     * @param handles creates the handle of another consumer
     */
    public StoreKeyspace(
            CheckedKeys keys,
            Clients clients,
            TypedKeys typed,
            Records records,
            Notifications notifications,
            Function<Access, StoreKeyspace> handles) {
        this(keys, clients, typed, records, notifications, notifications, handles);
    }

    private StoreKeyspace(
            CheckedKeys keys,
            Clients clients,
            TypedKeys typed,
            Records records,
            Notifications notifications,
            Subscriptions subscriptions,
            Function<Access, StoreKeyspace> handles) {
        this.keys = keys;
        this.caller = keys.caller();
        this.checks = caller.checks();

        this.clients = clients;
        this.typed = typed;
        this.records = records;
        this.notifications = notifications;
        this.subscriptions = subscriptions;
        this.handles = handles;
    }

    /** A handle for one more consumer, with a share of its own in what the node can do. */
    public StoreKeyspace another(Client client) {
        return handles.apply(clients.open(client, settings().name()));
    }

    /** A handle for commands or a part of the embedding program, with callback threads of its own. */
    public StoreKeyspace namedFor(String consumer) {
        return handles.apply(clients.own(settings().name(), consumer));
    }

    /** A view of this handle whose watches and feeds are started by something that outlives it. */
    public StoreKeyspace subscribingWith(Subscriptions other) {
        return new StoreKeyspace(keys, clients, typed, records, notifications, other, handles);
    }

    /** All handles use another definition from now on; event loop. */
    public void redefine(InForce next) {
        caller.inForce().set(next);
    }

    /** Its consumer is gone; see {@link Access#close}. */
    public void close(Runnable done) {
        caller.access().close(done);
    }

    /** The TTL of a put that has none; 0 if it does not expire. */
    public long defaultTtlMillis() {
        return caller.rules().defaultTtlMillis();
    }

    /** The name of the function that merges its siblings; empty text for none. */
    public String merge() {
        return caller.merging().name();
    }

    @Override
    public StoreStage<ReadResult> get(byte[] key, ReadOptions options) {
        caller.countRead(key);
        return keys.get(key, options, 0);
    }

    @Override
    public CompletionStage<TimedRead> getTimed(byte[] key, ReadOptions options) {
        caller.countRead(key);
        return keys.getTimed(key, options);
    }

    @Override
    public Keyspace withExpiry(Expiry expiry) {
        CheckedKeys expiring = keys.with(Objects.requireNonNull(expiry, "expiry"));
        return new StoreKeyspace(expiring, clients, typed, records, notifications, subscriptions, handles);
    }

    @Override
    public CompletionStage<Instant> confirmedTime() {
        return caller.confirmedTime();
    }

    @Override
    public Optional<Expiry> expiry() {
        return caller.expiry();
    }

    @Override
    public CompletionStage<Optional<ReadResult>> getIfChanged(byte[] key, long tag, ReadOptions options) {
        if (caller.merging().isAsked()) {
            return get(key, options).mapped(Optional::of);
        }
        byte[] own = ownKey(key);
        Supplier<CompletionStage<Optional<ReadResult>>> whole = () -> Keyspace.super.getIfChanged(own, tag, options);
        Optional<CompletionStage<ReadResult>> outline = keys.protocol().outline(caller, own, options);
        if (outline.isEmpty()) {
            return whole.get();
        }
        CompletionStage<Optional<ReadResult>> steps = outline.get().thenCompose(seen -> {
            if (seen.tag() != tag) {
                return whole.get();
            }
            caller.countRead(own);
            return CompletableFuture.completedStage(Optional.empty());
        });
        return Batches.compound(caller, steps, options.timeoutMillis());
    }

    @Override
    public CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options) {
        caller.beforeWrite(key);
        return keys.put(key, value, options, 0);
    }

    @Override
    public CompletionStage<WriteResult> delete(byte[] key, WriteOptions options) {
        caller.beforeWrite(key);
        return keys.delete(key, options, 0);
    }

    @Override
    public CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        Objects.requireNonNull(merge, "merge");
        checks.checkUpdate(key, write);
        caller.checkTtl(write);
        caller.beforeWrite(key);
        return keys.protocol()
                .update(caller.updating(write), key.clone(), merge, Objects.requireNonNull(read, "read"), write);
    }

    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        caller.beforeWrite(key);
        return keys.compareAndSet(key, expected, value, options);
    }

    @Override
    public Leases leases() {
        return keys.protocol().leases(caller);
    }

    @Override
    public FirstOwners firstOwners(int n) {
        keys.protocol().checkFirstOwners(caller, n);
        return new NarrowedKeyspace(keys, n);
    }

    @Override
    public CompletionStage<WriteResult> change(
            byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write) {
        byte[] own = ownKey(key);
        checks.checkWrite(own, write);
        caller.expiry().flatMap(Expiry::instant).ifPresent(instant -> {
            throw new IllegalArgumentException("A " + type + " cannot expire, but this view sets expiry " + instant
                    + ". Use the keyspace itself.");
        });
        checks.checkLevels(Objects.requireNonNull(read, "read"), own);
        ArgumentChecks.checkFresh(read);
        caller.beforeWrite(key);
        return caller.run(
                Operation.PUT, own.length, write.timeoutMillis(), typed.change(own, type, change, read, write));
    }

    @Override
    public CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options) {
        byte[] own = ownKey(key);
        typed.checkType(type);
        return get(own, options).mapped(found -> typed.readings().of(own, type, found));
    }

    @Override
    public WriteId newWriteId(byte[] key) {
        ArgumentChecks.checkKey(key);
        return keys.protocol().newWriteId(caller, key);
    }

    @Override
    public CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        return keys.protocol().outcome(caller, ownKey(key), Objects.requireNonNull(id, "id"));
    }

    @Override
    public CompletionStage<List<KeyResult<ReadResult>>> getAll(List<byte[]> batch, ReadOptions options) {
        List<byte[]> own = List.copyOf(batch);
        own.stream().limit(1).forEach(key -> checks.checkLevels(options, key));
        return Batches.each(caller, own, options.timeoutMillis(), index -> get(own.get(index), options));
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> putAll(
            List<Map.Entry<byte[], byte[]>> entries, WriteOptions options) {
        ArgumentChecks.checkBatch(options);
        caller.checkTtl(options);
        List<byte[]> own = entries.stream().map(Map.Entry::getKey).toList();
        List<byte[]> values = entries.stream()
                .map(entry -> Objects.requireNonNull(entry.getValue(), "value"))
                .toList();
        own.stream().limit(1).forEach(key -> checks.checkWrite(key, options));
        return Batches.writeEach(
                caller, own, options.timeoutMillis(), index -> keys.put(own.get(index), values.get(index), options, 0));
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> deleteAll(List<byte[]> batch, WriteOptions options) {
        ArgumentChecks.checkBatch(options);
        List<byte[]> own = List.copyOf(batch);
        own.stream().limit(1).forEach(key -> checks.checkDelete(key, options));
        return Batches.writeEach(
                caller, own, options.timeoutMillis(), index -> keys.delete(own.get(index), options, 0));
    }

    @Override
    public CompletionStage<Chunk<Item>> iterate(Cursor cursor, ReadOptions options) {
        checks.checkLevels(options, new byte[1]);
        Objects.requireNonNull(cursor, "cursor");
        ArgumentChecks.checkIteration(options);
        return keys.protocol().iterate(caller, cursor, options);
    }

    @Override
    public MapObserver mapObserver() {
        return clients.lostUpdates().observerOf(settings());
    }

    @Override
    public Records records() {
        return records;
    }

    @Override
    public Subscription watch(byte[] key, KeyListener listener) {
        return subscriptions.watch(ownKey(key), listener);
    }

    @Override
    public CompletionStage<Changes> changes(FeedCursor cursor) {
        return notifications.changes(cursor);
    }

    @Override
    public Subscription follow(FeedCursor cursor, KeyListener listener) {
        return subscriptions.follow(cursor, listener);
    }

    @Override
    public KeyspaceSettings settings() {
        return caller.settings();
    }
}
