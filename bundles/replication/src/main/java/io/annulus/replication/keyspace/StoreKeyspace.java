package io.annulus.replication.keyspace;

import io.annulus.api.Client;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.FirstOwners;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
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
import io.annulus.api.ring.Token;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.KeyspaceRules;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.read.GetCommand;
import io.annulus.replication.type.TypedReads;
import io.annulus.replication.type.WriterStore;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.health.MapObserver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One consumer's handle of a keyspace, with its own share of the admission limit. It validates the arguments and
 * hands the operation to the event loop. Keys are copied, because memtables and hints keep them after the call has
 * completed. Any thread; never blocks.
 */
public final class StoreKeyspace implements Keyspace, MapObserver.Source {

    private final KeyspaceParts parts;
    private final Operations operations;
    private final NodeContext node;

    /** Shared by all handles; set by the event loop, read by their threads. */
    private final AtomicReference<InForce> inForce;

    private final boolean usesDefaultTtl;
    private final TypedKeys typed;
    private final Access access;
    private final Callbacks callbacks;
    private final ArgumentChecks checks;
    private final Updates updates;
    private final LinearizableKeys linearizable;
    private final ManyKeys many;
    private final Notifications notifications;

    /** The handle through which the node itself reads and writes; consumers get theirs from it. */
    public StoreKeyspace(KeyspaceParts parts, InForce first, WriterStore writers, int maxWaitingChanges) {
        this(
                parts,
                new AtomicReference<>(first),
                self -> new TypedKeys(self, parts.node(), writers, maxWaitingChanges),
                parts.clients().own(first.settings().name(), Callbacks.NODE),
                false);
    }

    private StoreKeyspace(
            KeyspaceParts parts,
            AtomicReference<InForce> inForce,
            Function<StoreKeyspace, TypedKeys> typed,
            Access access,
            boolean usesDefaultTtl) {
        this.parts = parts;
        this.operations = parts.operations();
        this.node = parts.node();
        this.inForce = inForce;
        this.usesDefaultTtl = usesDefaultTtl;
        this.access = access;
        this.callbacks = access.callbacks();
        this.typed = typed.apply(this);
        this.checks = new ArgumentChecks(this, operations);
        this.updates = new Updates(this, node, callbacks);
        this.linearizable = new LinearizableKeys(this, operations, access, node);
        this.many = new ManyKeys(this, parts, access);
        this.notifications = new Notifications(this, parts, access);
    }

    int filedCopies() {
        return inForce.get().filedCopies();
    }

    /** A handle for one more consumer, with a share of its own in what the node can do. */
    public StoreKeyspace another(Client client) {
        return with(parts.clients().open(client, settings().name()), true);
    }

    /** A handle for commands or a part of the embedding program, with callback threads of its own. */
    public StoreKeyspace namedFor(String consumer) {
        return with(parts.clients().own(settings().name(), consumer), true);
    }

    StoreKeyspace withoutDefaultTtl() {
        return usesDefaultTtl && rules().defaultTtlMillis() != 0 ? with(access, false) : this;
    }

    private StoreKeyspace with(Access other, boolean withDefaultTtl) {
        return new StoreKeyspace(parts, inForce, self -> typed, other, withDefaultTtl);
    }

    ArgumentChecks checks() {
        return checks;
    }

    KeyspaceRules rules() {
        return inForce.get().rules();
    }

    Merging merging() {
        return inForce.get().merging();
    }

    /** All handles use another definition from now on; event loop. */
    public void redefine(InForce next) {
        inForce.set(next);
    }

    /** Its consumer is gone; see {@link Access#close}. */
    public void close(Runnable done) {
        access.close(done);
    }

    /** The name of the function that merges its siblings; empty text for none. */
    public String merge() {
        return merging().name();
    }

    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        ArgumentChecks.checkKey(key);
        Objects.requireNonNull(expected, "expected");
        checks.checkWrite(key, options);
        requireLinearizable("conditional writes");
        Optional<byte[]> tooLarge =
                value.filter(bytes -> bytes.length > settings().maxValueBytes());
        return tooLarge.isPresent()
                ? refused(tooLarge.get(), options)
                : linearizable.compareAndSet(key.clone(), expected, value, effective(options, value.isPresent()));
    }

    @Override
    public Leases leases() {
        requireLinearizable("leases");
        return new StoredLeases(this, parts, access, many).open();
    }

    private void requireLinearizable(String what) {
        if (!settings().linearizable()) {
            throw new IllegalArgumentException("Keyspace '" + settings().name() + "' has mode "
                    + settings().modeText() + ", which has no " + what + ". Use a keyspace with mode = linearizable.");
        }
    }

    <T> CompletionStage<T> refused(byte[] tooLarge, WriteOptions options) {
        StoreStage<T> stage = new StoreStage<>(callbacks);
        stage.completeExceptionally(checks.tooLarge(tooLarge, options));
        return stage;
    }

    @Override
    public FirstOwners firstOwners(int n) {
        if (settings().linearizable()) {
            throw new IllegalArgumentException("Keyspace '" + settings().name()
                    + "' is linearizable and always uses a majority of all owners. Use the keyspace itself.");
        }
        if (rules().isBounded()) {
            throw new IllegalArgumentException("Keyspace '" + settings().name()
                    + "' has maxVersionsBehind, so its requests use all owners. Use the keyspace itself.");
        }
        int copies = operations.mostCopies(settings(), new byte[1]);
        int most = Math.max(copies, settings().copies());
        if (n < 1 || n > most) {
            throw new IllegalArgumentException("A request cannot use " + n + " owners, because keyspace '"
                    + settings().name() + "' has N = " + most + ". Request 1 to " + most
                    + ", or raise N with kv:keyspace-alter.");
        }
        return new NarrowedKeyspace(this, n);
    }

    @Override
    public StoreStage<ReadResult> get(byte[] key, ReadOptions options) {
        return get(key, options, 0);
    }

    /** @param firstOwners the number of owners to use, 0 for all */
    StoreStage<ReadResult> get(byte[] key, ReadOptions options, int firstOwners) {
        ArgumentChecks.checkKey(key);
        Objects.requireNonNull(options, "options");
        if (settings().linearizable()) {
            return linearizable.get(key.clone(), options);
        }
        GetCommand command = command(key, options);
        StoreStage<ReadResult> stage = new StoreStage<>(callbacks);
        // The merge function is another bundle's code, and must not run on the caller's thread.
        StoreStage<ReadResult> result = merging().isAsked() ? stage.mapped(merging()::merged) : stage;
        if (merging().isAsked() || firstOwners > 0) {
            operations.getOnLoop(settings().name(), access, command, firstOwners, stage);
        } else {
            operations.get(settings().name(), access, command, stage);
        }
        return result;
    }

    @Override
    public CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options) {
        return put(key, value, options, 0);
    }

    CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options, int firstOwners) {
        ArgumentChecks.checkKey(key);
        Objects.requireNonNull(value, "value");
        checks.checkWrite(key, options);
        if (value.length > settings().maxValueBytes()) {
            return refused(value, options);
        }
        return write(new PutRequest(key.clone(), Optional.of(value), effective(options, true), firstOwners));
    }

    @Override
    public CompletionStage<WriteResult> delete(byte[] key, WriteOptions options) {
        return delete(key, options, 0);
    }

    CompletionStage<WriteResult> delete(byte[] key, WriteOptions options, int firstOwners) {
        ArgumentChecks.checkKey(key);
        checks.checkDelete(key, options);
        return write(new PutRequest(key.clone(), Optional.empty(), effective(options, false), firstOwners));
    }

    @Override
    public CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        Objects.requireNonNull(merge, "merge");
        if (!write.context().isNone()) {
            throw new IllegalArgumentException(
                    "An update reads the context itself. Remove the context from the write options.");
        }
        if (write.writeId().isPresent()) {
            throw new IllegalArgumentException("An update may write several times, so it cannot use write id "
                    + write.writeId().get() + ". Remove the write id from the options.");
        }
        ArgumentChecks.checkKey(key);
        checks.checkWrite(key, write);
        Objects.requireNonNull(read, "read");
        if (settings().linearizable()) {
            return linearizable.update(key.clone(), merge, read, effective(write, true));
        }
        ArgumentChecks.checkFresh(read);
        checks.checkLevels(read, key);
        StoreStage<WriteResult> stage = new StoreStage<>(callbacks);
        long millis =
                PendingUpdate.MAX_TRIES * ((long) orDefault(read.timeoutMillis()) + orDefault(write.timeoutMillis()));
        UpdateDeadline deadline = new UpdateDeadline(node.runtime().time(), millis, stage);
        stage.whileStarved(deadline::check);
        UpdateRequest request = new UpdateRequest(key.clone(), read, write);
        PendingUpdate update = new PendingUpdate(deadline.guarding(merge), stage);
        if (mayCombine(request)) {
            updates.startOrQueue(request, update);
        } else {
            updates.start(request, update);
        }
        return stage;
    }

    @Override
    public CompletionStage<WriteResult> change(
            byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write) {
        ArgumentChecks.checkKey(key);
        checks.checkWrite(key, write);
        Objects.requireNonNull(read, "read");
        checks.checkLevels(read, key);
        ArgumentChecks.checkFresh(read);
        StoreStage<WriteResult> stage = new StoreStage<>(callbacks);
        operations.change(
                settings(), access, key.length, write, typed.change(key.clone(), type, change, read, write), stage);
        return stage;
    }

    @Override
    public CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options) {
        ArgumentChecks.checkKey(key);
        typed.checkType(type);
        byte[] own = key.clone();
        return get(own, options).mapped(found -> TypedReads.reading(own, type, found));
    }

    @Override
    public WriteId newWriteId(byte[] key) {
        ArgumentChecks.checkKey(key);
        WriteId id = operations.writeIds().next(settings().name(), key);
        // Consensus refuses an id without a trusted time.
        return settings().linearizable() ? id : operations.writeIds().dated(id);
    }

    @Override
    public CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        ArgumentChecks.checkKey(key);
        Objects.requireNonNull(id, "id");
        if (settings().linearizable()) {
            return linearizable.outcome(key.clone(), id);
        }
        StoreStage<WriteFate> stage = new StoreStage<>(callbacks);
        byte[] own = key.clone();
        GetCommand command = new GetCommand(
                Token.of(own), own, ReadOptions.defaults(), settings().timeoutMillis());
        operations.outcome(settings().name(), access, command, id, stage);
        return stage;
    }

    @Override
    public CompletionStage<Optional<ReadResult>> getIfChanged(byte[] key, long tag, ReadOptions options) {
        if (merging().isAsked()) {
            return get(key, options).mapped(Optional::of);
        }
        if (settings().linearizable() || !command(key, options).outlined().outline()) {
            return Keyspace.super.getIfChanged(key, tag, options);
        }
        GetCommand command = command(key, options).outlined();
        return many.compound(
                getOnLoop(command)
                        .thenCompose(outline -> outline.tag() == tag
                                ? CompletableFuture.completedStage(Optional.empty())
                                : Keyspace.super.getIfChanged(command.key(), tag, options)),
                options.timeoutMillis());
    }

    CompletionStage<ReadResult> getUnmerged(byte[] key, ReadOptions options) {
        return settings().linearizable() ? get(key, options) : getOnLoop(command(key, options));
    }

    private StoreStage<ReadResult> getOnLoop(GetCommand command) {
        StoreStage<ReadResult> stage = new StoreStage<>(callbacks);
        operations.getOnLoop(settings().name(), access, command, 0, stage);
        return stage;
    }

    private GetCommand command(byte[] key, ReadOptions options) {
        ArgumentChecks.checkKey(key);
        checks.checkLevels(options, key);
        byte[] own = key.clone();
        return new GetCommand(Token.of(own), own, options, orDefault(options.timeoutMillis()));
    }

    @Override
    public CompletionStage<List<KeyResult<ReadResult>>> getAll(List<byte[]> keys, ReadOptions options) {
        List<byte[]> own = List.copyOf(keys);
        own.stream().limit(1).forEach(key -> checks.checkLevels(options, key));
        return many.each(own, options.timeoutMillis(), index -> get(own.get(index), options));
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> putAll(
            List<Map.Entry<byte[], byte[]>> entries, WriteOptions options) {
        return many.putAll(entries, options);
    }

    @Override
    public CompletionStage<List<KeyResult<WriteResult>>> deleteAll(List<byte[]> keys, WriteOptions options) {
        ArgumentChecks.checkBatch(options);
        List<byte[]> own = List.copyOf(keys);
        own.stream().limit(1).forEach(key -> checks.checkDelete(key, options));
        return many.each(own, options.timeoutMillis(), index -> delete(own.get(index), options));
    }

    @Override
    public CompletionStage<Chunk<Item>> iterate(Cursor cursor, ReadOptions options) {
        checks.checkLevels(options, new byte[1]);
        return many.iterate(
                Objects.requireNonNull(cursor, "cursor"),
                options,
                merging().isAsked() ? merging()::merged : UnaryOperator.identity());
    }

    @Override
    public MapObserver mapObserver() {
        return parts.clients().lostUpdates().observerOf(settings());
    }

    @Override
    public Records records() {
        return many;
    }

    @Override
    public Subscription watch(byte[] key, KeyListener listener) {
        ArgumentChecks.checkKey(key);
        return notifications.watch(key.clone(), listener);
    }

    @Override
    public CompletionStage<Changes> changes(FeedCursor cursor) {
        return notifications.changes(cursor, many);
    }

    @Override
    public Subscription follow(FeedCursor cursor, KeyListener listener) {
        return notifications.follow(cursor, listener);
    }

    @Override
    public int featureLevel() {
        return node.ring().featureLevel();
    }

    @Override
    public KeyspaceSettings settings() {
        return inForce.get().settings();
    }

    /** The options with the default TTL, and without a request to overwrite where every write does. */
    private WriteOptions effective(WriteOptions options, boolean hasValue) {
        long defaultTtlMillis = usesDefaultTtl ? rules().defaultTtlMillis() : 0;
        WriteOptions timed = hasValue && defaultTtlMillis != 0 && options.ttlMillis() == 0
                ? options.withTtlMillis(defaultTtlMillis)
                : options;
        return settings().mode() != KeyspaceMode.CAUSAL && timed.isOverwriting()
                ? timed.withContext(Context.NONE)
                : timed;
    }

    int orDefault(int timeoutMillis) {
        return timeoutMillis == 0 ? settings().timeoutMillis() : timeoutMillis;
    }

    /**
     * Last-write-wins updates leave no siblings. A session or an atomic read must see only stored values, and a short
     * timeout leaves no time to wait. Admission control must see each update that it would count or refuse.
     */
    private boolean mayCombine(UpdateRequest request) {
        ReadOptions read = request.read();
        WriteOptions write = request.write();
        for (Optional<ReadOptions> each = Optional.of(read);
                each.isPresent();
                each = each.get().fallback()) {
            if (each.get().level() == ReadOptions.Level.ATOMIC) {
                return false;
            }
        }
        return settings().mode() == KeyspaceMode.CAUSAL
                && read.session().isEmpty()
                && write.session().isEmpty()
                && Math.min(orDefault(read.timeoutMillis()), orDefault(write.timeoutMillis())) > Updates.MAX_WAIT_MILLIS
                && access.wouldEnter(request.key().length);
    }

    CompletionStage<WriteResult> write(byte[] key, Optional<byte[]> value, WriteOptions options) {
        return write(new PutRequest(key.clone(), value, options, 0));
    }

    CompletionStage<WriteResult> write(PutRequest request) {
        if (settings().linearizable()) {
            return linearizable.write(request.key(), request.value(), request.options());
        }
        StoreStage<WriteResult> stage = new StoreStage<>(callbacks);
        operations.put(settings(), access, request, stage);
        return stage;
    }
}
