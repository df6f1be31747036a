package io.annulus.replication.keyspace;

import io.annulus.api.Client;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.FirstOwners;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.LimitExceededException;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.Token;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.Clients;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.lease.KeyspaceLeases;
import io.annulus.replication.read.GetCommand;
import io.annulus.replication.type.DeltaStore;
import io.annulus.replication.type.TypedReads;
import io.annulus.replication.type.WriterStore;
import io.annulus.replication.write.PutCommand;
import io.annulus.spi.health.Callbacks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One consumer's handle of a keyspace, with its own share of the admission limit. It validates the arguments and
 * hands the operation to the event loop. Keys are copied, because memtables and hints keep them after the call has
 * completed. Any thread; never blocks.
 */
public final class StoreKeyspace implements Keyspace, DeltaStore {

    private final Operations operations;
    private final Clients clients;

    /** Shared by all handles; set by the event loop, read by their threads. */
    private final AtomicReference<KeyspaceSettings> settings;

    private final Callbacks callbacks;
    private final Merging merging;
    private final TypedKeys typed;
    private final Access access;
    private final NodeContext node;
    private final Updates updates;
    private final LinearizableKeys linearizable;

    /** The handle through which the node itself reads and writes; consumers get theirs from it. */
    public StoreKeyspace(
            Operations operations,
            Clients clients,
            NodeContext node,
            KeyspaceSettings settings,
            Merging merging,
            WriterStore writers,
            int maxWaitingChanges) {
        this.clients = clients;
        this.operations = operations;
        this.settings = new AtomicReference<>(settings);
        this.merging = merging;
        this.node = node;
        this.typed = new TypedKeys(this, node.runtime(), writers, merging.isAsked(), maxWaitingChanges);
        this.access = clients.own(settings.name(), Callbacks.NODE);
        this.callbacks = access.callbacks();
        this.updates = new Updates(this, node, callbacks);
        this.linearizable = new LinearizableKeys(this, operations, access, node);
    }

    private StoreKeyspace(StoreKeyspace other, Access access) {
        this.operations = other.operations;
        this.clients = other.clients;
        this.settings = other.settings;
        this.callbacks = access.callbacks();
        this.merging = other.merging;
        this.typed = other.typed;
        this.node = other.node;
        this.access = access;
        this.updates = new Updates(this, node, callbacks);
        this.linearizable = new LinearizableKeys(this, operations, access, node);
    }

    /** A handle for one more consumer, with a share of its own in what the node can do. */
    public StoreKeyspace another(Client client) {
        return new StoreKeyspace(this, clients.open(client, settings().name()));
    }

    /** A handle for commands or a part of the embedding program, with callback threads of its own. */
    public StoreKeyspace namedFor(String consumer) {
        return new StoreKeyspace(this, clients.own(settings().name(), consumer));
    }

    /** Whether another definition differs in nothing that operations under way rely on. */
    public boolean mayBeRetunedTo(KeyspaceSettings next, String nextMerge) {
        return nextMerge.equals(merge()) && next.servesAs(settings());
    }

    /** All handles tell of other settings from now on; event loop. */
    public void retune(KeyspaceSettings next) {
        settings.set(next);
    }

    /** Its consumer is gone; see {@link Access#close}. */
    public void close(Runnable done) {
        access.close(done);
    }

    /** The name of the function that merges its siblings; empty text for none. */
    public String merge() {
        return merging.name();
    }

    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        checkKey(key);
        Objects.requireNonNull(expected, "expected");
        checkWrite(key, options);
        requireLinearizable("conditional writes");
        Optional<byte[]> tooLarge =
                value.filter(bytes -> bytes.length > settings().maxValueBytes());
        return tooLarge.isPresent()
                ? refused(tooLarge.get(), options)
                : linearizable.compareAndSet(key.clone(), expected, value, options);
    }

    @Override
    public Leases leases() {
        requireLinearizable("leases");
        return new KeyspaceLeases(node, this, callbacks, access::isClosed);
    }

    private void requireLinearizable(String what) {
        if (!settings().linearizable()) {
            throw new IllegalArgumentException("Keyspace '" + settings().name() + "' has mode "
                    + settings().modeText() + ", which has no " + what + ". Use a keyspace with mode = linearizable.");
        }
    }

    private <T> CompletionStage<T> refused(byte[] tooLarge, WriteOptions options) {
        StoreStage<T> stage = new StoreStage<>(callbacks);
        stage.completeExceptionally(tooLarge(tooLarge, options));
        return stage;
    }

    @Override
    public FirstOwners firstOwners(int n) {
        if (settings().linearizable()) {
            throw new IllegalArgumentException("Keyspace '" + settings().name()
                    + "' is linearizable and always uses a majority of all owners. Use the keyspace itself.");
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
        checkKey(key);
        Objects.requireNonNull(options, "options");
        if (settings().linearizable()) {
            return linearizable.get(key.clone(), options);
        }
        checkLevels(options, key);
        int timeout = orDefault(options.timeoutMillis());
        StoreStage<ReadResult> stage = new StoreStage<>(callbacks);
        byte[] own = key.clone();
        GetCommand command = new GetCommand(Token.of(own), own, options, timeout);
        // The merge function is another bundle's code, and must not run on the caller's thread.
        StoreStage<ReadResult> result = merging.isAsked() ? stage.mapped(merging::merged) : stage;
        if (merging.isAsked() || firstOwners > 0) {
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
        checkKey(key);
        Objects.requireNonNull(value, "value");
        checkWrite(key, options);
        if (value.length > settings().maxValueBytes()) {
            return refused(value, options);
        }
        return write(new PutRequest(key.clone(), Optional.of(value), options, firstOwners));
    }

    @Override
    public CompletionStage<WriteResult> delete(byte[] key, WriteOptions options) {
        return delete(key, options, 0);
    }

    CompletionStage<WriteResult> delete(byte[] key, WriteOptions options, int firstOwners) {
        checkKey(key);
        checkWrite(key, options);
        if (options.ttlMillis() != 0) {
            throw new IllegalArgumentException("A delete cannot have a TTL, but the options specify "
                    + options.ttlMillis() + " ms. Remove the TTL.");
        }
        if (settings().mode() == KeyspaceMode.CAUSAL && options.context().isNone()) {
            throw new IllegalArgumentException("A delete without a context would remove nothing in causal keyspace '"
                    + settings().name() + "'. Read the key and pass the context of the result.");
        }
        return write(new PutRequest(key.clone(), Optional.empty(), options, firstOwners));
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
        checkKey(key);
        checkWrite(key, write);
        Objects.requireNonNull(read, "read");
        if (settings().linearizable()) {
            return linearizable.update(key.clone(), merge, read, write);
        }
        checkFresh(read);
        checkLevels(read, key);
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
        checkKey(key);
        checkWrite(key, write);
        Objects.requireNonNull(read, "read");
        checkLevels(read, key);
        checkFresh(read);
        StoreStage<WriteResult> stage = new StoreStage<>(callbacks);
        operations.change(
                settings(), access, key.length, write, typed.change(key.clone(), type, change, read, write), stage);
        return stage;
    }

    @Override
    public CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options) {
        checkKey(key);
        typed.checkType(type);
        byte[] own = key.clone();
        return get(own, options).mapped(found -> TypedReads.reading(own, type, found));
    }

    @Override
    public WriteId newWriteId(byte[] key) {
        checkKey(key);
        return operations.writeIds().next(settings().name(), key);
    }

    @Override
    public CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        checkKey(key);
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
    public KeyspaceSettings settings() {
        return settings.get();
    }

    private int orDefault(int timeoutMillis) {
        return timeoutMillis == 0 ? settings().timeoutMillis() : timeoutMillis;
    }

    /** What rests on an old answer replaces nothing that was written since, and gathers siblings. */
    private static void checkFresh(ReadOptions options) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            if (each.get().level() == ReadOptions.Level.BOUNDED) {
                throw new IllegalArgumentException("An update must read current data, but " + each.get()
                        + " may return stale data. Use another read level, such as ReadOptions.defaults().");
            }
        }
    }

    private void checkLevels(ReadOptions options, byte[] key) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("R", each.get().replicas(), key);
        }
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

    /** @throws LimitExceededException if the value is too large for this keyspace */
    void checkSize(byte[] value, WriteOptions options) {
        if (value.length > settings().maxValueBytes()) {
            throw tooLarge(value, options);
        }
    }

    private LimitExceededException tooLarge(byte[] value, WriteOptions options) {
        return new LimitExceededException(
                "The value of " + value.length + " bytes exceeds the limit of "
                        + settings().maxValueBytes() + " bytes for keyspace '"
                        + settings().name()
                        + "'. The write was not applied. Store a smaller value, or raise maxValueBytes in"
                        + " annulus.keyspace-" + settings().name() + ".cfg on every node.",
                Receipt.none(options.acks()));
    }

    @Override
    public boolean takesDeltas() {
        return node.ring().featureLevel() >= FeatureLevel.SECOND;
    }

    @Override
    public CompletionStage<WriteResult> putDelta(byte[] key, byte[] delta, WriteOptions options) {
        return write(new PutRequest(Token.of(key), key, Optional.of(delta), PutCommand.deltaContext(), options, 0));
    }

    CompletionStage<WriteResult> write(byte[] key, Optional<byte[]> value, WriteOptions options) {
        return write(new PutRequest(key.clone(), value, options, 0));
    }

    private CompletionStage<WriteResult> write(PutRequest request) {
        if (settings().linearizable()) {
            return linearizable.write(request.key(), request.value(), request.options());
        }
        StoreStage<WriteResult> stage = new StoreStage<>(callbacks);
        operations.put(settings(), access, request, stage);
        return stage;
    }

    private void checkKey(byte[] key) {
        Objects.requireNonNull(key, "key");
        Operations.checkKey(key);
    }

    private void checkWrite(byte[] key, WriteOptions options) {
        Objects.requireNonNull(options, "options");
        for (Optional<WriteOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("W", each.get().acks(), key);
        }
        operations.checkContext(options.context().toBytes());
    }

    /** More than the configured N can be asked for where the ring gives the keyspace more. */
    private void checkCount(String letter, int asked, byte[] key) {
        if (asked > settings().copies()) {
            int copies = Math.max(settings().copies(), operations.mostCopies(settings(), key));
            if (asked > copies) {
                throw new IllegalArgumentException(letter + " = " + asked + " exceeds the replication factor N = "
                        + copies + " of keyspace '" + settings().name() + "'. Request 1 to " + copies + ".");
            }
        }
    }
}
