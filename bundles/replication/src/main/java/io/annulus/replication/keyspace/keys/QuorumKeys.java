package io.annulus.replication.keyspace.keys;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.KeyspaceMode;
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
import io.annulus.api.ring.Token;
import io.annulus.replication.keyspace.bulk.Pages;
import io.annulus.replication.keyspace.operation.ArgumentChecks;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.keyspace.operation.Merging;
import io.annulus.replication.keyspace.operation.Operations.Body;
import io.annulus.replication.keyspace.update.KeyOrder;
import io.annulus.replication.keyspace.update.PendingUpdate;
import io.annulus.replication.keyspace.update.UpdateRequest;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.quorum.outcome.Outcomes;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.replica.fence.WriteIds;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.loop.Completions;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** The protocol of causal and last-write-wins keyspaces: reads ask R replicas, and writes wait for W. Any thread; never blocks. */
public record QuorumKeys(
        NodeContext node,
        ClientReads reads,
        LocalReads localReads,
        ClientWrites writes,
        KeyOrder order,
        QuorumUpdates updates,
        Outcomes outcomes,
        WriteIds writeIds,
        Pages pages)
        implements KeyProtocol {

    @Override
    public StoreStage<ReadResult> get(Caller caller, byte[] key, ReadOptions options, int firstOwners) {
        GetCommand command = command(caller, key, options);
        StoreStage<ReadResult> stage = caller.newStage();
        Merging merging = caller.merging();
        long beginNanos = node.now();
        if (merging.isAsked()) {
            // The merge function is another bundle's code, and must not run on the caller's thread.
            StoreStage<ReadResult> merged = stage.mapped(merging::merged);
            getOnLoop(caller, command, firstOwners, stage, beginNanos, TimedRead::result);
            return merged;
        }
        String name = caller.settings().name();
        Optional<ReadResult> local =
                firstOwners > 0 ? Optional.empty() : localReads.read(name, caller.access(), command, beginNanos);
        if (local.isEmpty()) {
            return getOnLoop(caller, command, firstOwners, stage, beginNanos, TimedRead::result);
        }
        caller.operations().readLocally(name, caller.access(), node.now() - beginNanos, local.get());
        stage.complete(local.get());
        return stage;
    }

    @Override
    public CompletionStage<TimedRead> getTimed(Caller caller, byte[] key, ReadOptions options) {
        StoreStage<TimedRead> stage = caller.newStage();
        StoreStage<TimedRead> merged = stage.mapped(caller.merging()::mergedTimed);
        getOnLoop(caller, command(caller, key, options), 0, stage, node.now(), Function.identity());
        return merged;
    }

    @Override
    public CompletionStage<ReadResult> getUnmerged(Caller caller, byte[] key, ReadOptions options) {
        return getOnLoop(caller, command(caller, key, options), 0, caller.newStage(), node.now(), TimedRead::result);
    }

    @Override
    public Optional<CompletionStage<ReadResult>> outline(Caller caller, byte[] key, ReadOptions options) {
        return Optional.of(command(caller, key, options).outlined())
                .filter(GetCommand::outline)
                .map(command -> getOnLoop(caller, command, 0, caller.newStage(), node.now(), TimedRead::result));
    }

    private static GetCommand command(Caller caller, byte[] key, ReadOptions options) {
        caller.checks().checkLevels(options, key);
        return new GetCommand(Token.of(key), key, options, caller.orDefault(options.timeoutMillis()));
    }

    private <T> StoreStage<T> getOnLoop(
            Caller caller,
            GetCommand command,
            int firstOwners,
            StoreStage<T> stage,
            long beginNanos,
            Function<TimedRead, T> form) {
        Body<T> body = (state, leftMillis, done) -> {
            localReads.renew(state, command.options());
            boolean needsValue = caller.awaitsRestore();
            Completion<TimedRead> found = Completions.then(done, timed -> {
                if ((needsValue || caller.awaitsRestore()) && !(timed.result() instanceof ReadResult.Found)) {
                    done.onFailure(caller.restoreRefusal());
                } else {
                    done.onResult(form.apply(timed));
                }
            });
            IntConsumer read = left -> reads.get(narrowed(state, firstOwners), command, beginNanos, left, found);
            SessionMigration.whenArrived(node, state, command.options().session(), leftMillis, done, read);
        };
        return caller.submit(
                Operation.GET, Optional.empty(), command.key().length, command.timeoutMillis(), stage, body);
    }

    @Override
    public CompletionStage<WriteResult> write(Caller caller, PutRequest request) {
        Lifetime lifetime = request.value().isPresent() ? caller.lifetime(request.options()) : Lifetime.UNLIMITED;
        Body<WriteResult> body = (state, leftMillis, done) -> {
            BooleanSupplier awaitsRestore =
                    () -> caller.awaitsRestore() && (lifetime.keeps() || dependsOnStored(state, request.options()));
            if (awaitsRestore.getAsBoolean()) {
                throw caller.restoreRefusal();
            }
            // A write that waits may be written for others too, and their calls may be younger than its read.
            PutRequest ordered = request.replacement().hasRead() && order.isBusy(state, request.key())
                    ? request.withoutRead()
                    : request;
            BiConsumer<Integer, Completion<WriteResult>> write = (millis, written) -> SessionMigration.whenArrived(
                    node,
                    state,
                    request.options().session(),
                    millis,
                    written,
                    left -> writes.put(
                            narrowed(state, request.firstOwners()), ordered, lifetime, awaitsRestore, left, written));
            order.enter(state, request.key(), new OrderedWrite(node, ordered, lifetime, leftMillis, write, done));
        };
        WriteOptions options = request.options();
        Operation kind = request.value().isEmpty() ? Operation.DELETE : Operation.PUT;
        return caller.submit(
                kind, options.writeId(), request.bytes(), options.timeoutMillis(), caller.newStage(), body);
    }

    /** An overwrite would miss a value that arrives later, and a blind put would get it as a sibling. */
    private static boolean dependsOnStored(KeyspaceState keyspace, WriteOptions options) {
        return keyspace.settings().mode() == KeyspaceMode.CAUSAL
                && (options.isOverwriting() || options.context().isNone());
    }

    private KeyspaceState narrowed(KeyspaceState keyspace, int firstOwners) {
        Failures.requireMode(keyspace, !keyspace.hasAcceptors());

        return keyspace.withFirstOwners(firstOwners);
    }

    @Override
    public CompletionStage<WriteResult> update(
            Caller caller, byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        ArgumentChecks.checkFresh(read);
        caller.checks().checkLevels(read, key);
        UpdateRequest request = new UpdateRequest(caller, key, read, write, caller.lifetime(write));
        StoreStage<WriteResult> stage = caller.newStage();
        return caller.run(Operation.PUT, key.length, write.timeoutMillis(), stage, (state, leftMillis, done) -> {
            PendingUpdate update = new PendingUpdate(updates, narrowed(state, 0), request, merge, stage, done);
            updates.steps().afterEarlierWrites(caller, leftMillis, () -> order.enter(state, key, update));
        });
    }

    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            Caller caller, byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        throw lacking(caller, "conditional writes");
    }

    @Override
    public WriteId newWriteId(Caller caller, byte[] key) {
        WriteId id = writeIds.next(caller.settings().name(), key);
        return caller.settings().mode() == KeyspaceMode.CAUSAL ? writeIds.ahead(id) : writeIds.dated(id);
    }

    @Override
    public CompletionStage<WriteFate> outcome(Caller caller, byte[] key, WriteId id) {
        Body<WriteFate> body = (state, left, done) -> {
            Consumer<WriteFate> resolved = fate -> {
                if (fate != WriteFate.UNKNOWN) {
                    writeIds.settled(state.name(), key, id);
                }
                done.onResult(fate);
            };
            GetCommand command = new GetCommand(Token.of(key), key, ReadOptions.defaults(), left);
            outcomes.resolve(state, command, id, Completion.of(resolved, done::onFailure));
        };
        return caller.submit(Operation.OUTCOME, Optional.of(id), key.length, 0, caller.newStage(), body);
    }

    @Override
    public CompletionStage<Chunk<Item>> iterate(Caller caller, Cursor cursor, ReadOptions options) {
        return pages.items(caller, cursor, options);
    }

    @Override
    public Leases leases(Caller caller) {
        throw lacking(caller, "leases");
    }

    @Override
    public void checkFirstOwners(Caller caller, int n) {
        if (caller.rules().isBounded()) {
            throw new IllegalArgumentException("Keyspace '" + caller.settings().name()
                    + "' has maxVersionsBehind, so its requests use all owners. Use the keyspace itself.");
        }
        int copies = caller.checks().mostCopies(new byte[1]);
        int most = Math.max(copies, caller.settings().copies());
        if (n < 1 || n > most) {
            throw new IllegalArgumentException("A request cannot use " + n + " owners, because keyspace '"
                    + caller.settings().name() + "' has N = " + most + ". Request 1 to " + most
                    + ", or raise N with kv:keyspace-alter.");
        }
    }

    private static IllegalArgumentException lacking(Caller caller, String what) {
        return new IllegalArgumentException("Keyspace '" + caller.settings().name() + "' has mode "
                + caller.settings().mode().text() + ", which has no " + what
                + ". Use a keyspace with mode = linearizable.");
    }
}
