package io.annulus.replication.keyspace.keys;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Leases;
import io.annulus.api.Merge;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.Sibling;
import io.annulus.api.Spread;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.WrongTypeException;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.version.Dot;
import io.annulus.internal.LeaseKeys;
import io.annulus.replication.consensus.cas.Deadline;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.replication.consensus.cas.KeyOutcome;
import io.annulus.replication.consensus.lease.NodeLeases;
import io.annulus.replication.keyspace.bulk.Batches;
import io.annulus.replication.keyspace.bulk.Pages;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.quorum.read.ReadResults;
import io.annulus.replication.replica.fence.WriteIds;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.support.loop.Completions;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The protocol of linearizable keyspaces: each operation is one command that the key's owners decide. Any thread; never blocks. */
public record ConsensusKeys(NodeContext node, StoredKeys stored, WriteIds writeIds, NodeLeases nodeLeases, Pages pages)
        implements KeyProtocol {

    @Override
    public StoreStage<ReadResult> get(Caller caller, byte[] key, ReadOptions options, int firstOwners) {
        return read(caller, key, options, ConsensusKeys::readResult);
    }

    @Override
    public CompletionStage<TimedRead> getTimed(Caller caller, byte[] key, ReadOptions options) {
        return read(caller, key, options, this::timedRead);
    }

    private <T> StoreStage<T> read(Caller caller, byte[] key, ReadOptions options, Function<KeyOutcome, T> form) {
        check(caller, options);
        return decide(
                caller,
                caller.newStage(),
                KeyCommand.read(key, Optional.empty())
                        .withSession(options.session().isPresent()),
                Operation.GET,
                options.timeoutMillis(),
                form);
    }

    @Override
    public CompletionStage<ReadResult> getUnmerged(Caller caller, byte[] key, ReadOptions options) {
        return get(caller, key, options, 0);
    }

    @Override
    public Optional<CompletionStage<ReadResult>> outline(Caller caller, byte[] key, ReadOptions options) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<WriteResult> write(Caller caller, PutRequest request) {
        Optional<byte[]> value = request.value();
        WriteOptions options = request.options();
        return decide(
                caller,
                caller.newStage(),
                command(caller, request.key(), Optional.empty(), value, options),
                operationOf(value),
                options.timeoutMillis(),
                outcome -> writeResult(outcome.applied().orElseThrow(), value, outcome.receipt()));
    }

    @Override
    public CompletionStage<ConditionalResult> compareAndSet(
            Caller caller, byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        if (value.isPresent() && value.get().length > caller.mostValueBytes()) {
            return caller.refused(value.get(), options);
        }
        return decide(
                caller,
                caller.newStage(),
                command(caller, key, Optional.of(expected), value, options),
                operationOf(value),
                options.timeoutMillis(),
                outcome -> {
                    Optional<byte[]> current = outcome.seen().value().map(byte[]::clone);
                    return outcome.applied().isPresent()
                            ? new ConditionalResult(
                                    true, outcome.applied().getAsLong(), Optional.empty(), outcome.receipt())
                            : new ConditionalResult(
                                    false,
                                    current.isPresent() ? outcome.seen().version() : 0,
                                    current,
                                    outcome.receipt());
                });
    }

    /** The id is not dated, because consensus refuses one without a trusted time. */
    @Override
    public WriteId newWriteId(Caller caller, byte[] key) {
        return writeIds.next(caller.settings().name(), key);
    }

    /** A write that the key does not list may be older than the list, or still be retried by its node, so its fate stays unknown. */
    @Override
    public CompletionStage<WriteFate> outcome(Caller caller, byte[] key, WriteId id) {
        return decide(
                caller,
                caller.newStage(),
                KeyCommand.read(key, Optional.of(id)),
                Operation.OUTCOME,
                0,
                outcome -> outcome.applied().isPresent() ? WriteFate.APPLIED : WriteFate.UNKNOWN);
    }

    /** One command, which waits in the key's queue like any other. A failed function is a read, and is reported once that is decided. */
    @Override
    public CompletionStage<WriteResult> update(
            Caller caller, byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        Access access = caller.access();
        check(caller, write);
        check(caller, read);
        StoreStage<KeyOutcome> decided = caller.newStage();
        Consumer<byte[]> check = value -> {
            refuseLease(key, Optional.of(value));
            caller.checks().checkSize(value, write);
            access.checkSize((long) key.length + value.length);
        };
        UpdateFunction function = new UpdateFunction(merge, check, caller, caller.lifetime(write), decided);
        StoreStage<WriteResult> stage = decided.mapped(outcome -> {
            Optional<byte[]> value = function.value();
            return outcome.applied().isPresent()
                    ? writeResult(outcome.applied().getAsLong(), value, outcome.receipt())
                    : writeResult(outcome.seen().version(), outcome.seen().value(), outcome.receipt());
        });
        decide(
                caller,
                decided,
                KeyCommand.update(key, function, caller.lifetime(write)),
                Operation.PUT,
                write.timeoutMillis(),
                outcome -> {
                    access.moved(function.bytes(), 0);
                    return outcome;
                });
        return stage;
    }

    @Override
    public CompletionStage<Chunk<Item>> iterate(Caller caller, Cursor cursor, ReadOptions options) {
        StoredLeases leases = new StoredLeases(caller, stored, pages);
        int millis = options.timeoutMillis();
        return Batches.compound(
                caller,
                pages.items(caller, cursor, options).thenCompose(page -> leases.hiddenFrom(page, cursor, millis)),
                millis);
    }

    @Override
    public Leases leases(Caller caller) {
        return new StoredLeases(caller, stored, pages).open(nodeLeases);
    }

    @Override
    public void checkFirstOwners(Caller caller, int n) {
        throw new IllegalArgumentException("Keyspace '" + caller.settings().name()
                + "' is linearizable and always uses a majority of all owners. Use the keyspace itself.");
    }

    /** Runs a command that neither sees nor changes a lease; {@code result} runs on the event loop. */
    private <T> StoreStage<T> decide(
            Caller caller,
            StoreStage<T> stage,
            KeyCommand command,
            Operation operation,
            int timeoutMillis,
            Function<KeyOutcome, T> result) {
        Deadline deadline = new Deadline(node.now(), caller.orDefault(timeoutMillis));
        long bytes = command.bytes();
        return caller.submit(operation, command.writeId(), bytes, timeoutMillis, stage, (state, leftMillis, done) -> {
            refuseLease(command.key(), command.value());
            boolean needsValue = caller.awaitsRestore();
            if (needsValue && command.writes()) {
                throw caller.restoreRefusal();
            }
            if (command.writes()) {
                caller.checkRestore(any -> true);
            }
            Completion<KeyOutcome> decided = Completions.then(done, found -> {
                KeyOutcome outcome =
                        LeaseKeys.isLease(command.key(), found.seen().value())
                                ? new KeyOutcome(found.applied(), KeyValue.absent(0), found.receipt())
                                : found;
                if ((needsValue || caller.awaitsRestore())
                        && operation == Operation.GET
                        && outcome.seen().value().isEmpty()) {
                    done.onFailure(caller.restoreRefusal());
                } else {
                    done.onResult(result.apply(outcome));
                }
            });
            stored.submit(state, command, deadline, decided);
        });
    }

    private static void refuseLease(byte[] key, Optional<byte[]> value) {
        if (LeaseKeys.isLease(key, value)) {
            throw new WrongTypeException(
                    "Key " + HexFormat.of().formatHex(key)
                            + " (hexadecimal) with this value is the stored form of a lease. The operation was not applied. Use Keyspace.leases(), or another key.",
                    Receipt.none(0));
        }
    }

    private static KeyCommand command(
            Caller caller, byte[] key, Optional<Expected> expected, Optional<byte[]> value, WriteOptions options) {
        check(caller, options);
        return new KeyCommand(
                key,
                true,
                expected,
                value,
                value.isPresent() ? caller.lifetime(options) : Lifetime.UNLIMITED,
                options.writeId(),
                false,
                Optional.empty(),
                caller.access().isOfRestore() ? KeyCommand.Author.RESTORE : KeyCommand.Author.USER);
    }

    private static void check(Caller caller, ReadOptions options) {
        boolean isMajority = EnumSet.of(ReadOptions.Level.KEYSPACE, ReadOptions.Level.QUORUM, ReadOptions.Level.ATOMIC)
                .contains(options.level());
        refuseIf(
                caller,
                !isMajority || options.fallback().isPresent(),
                "a read at level " + options.level()
                        + options.fallback().map(any -> " with a fallback").orElse(""));
    }

    private static void check(Caller caller, WriteOptions options) {
        refuseIf(
                caller,
                options.level() != WriteOptions.Level.KEYSPACE && options.level() != WriteOptions.Level.QUORUM,
                "a write at level " + options.level());
        refuseIf(caller, options.fallback().isPresent(), "a fallback");
        refuseIf(caller, options.sloppy().orElse(false), "a sloppy quorum");
        refuseIf(caller, !options.spread().equals(Spread.ANY), "a number of racks or synced replicas");
        refuseIf(caller, options.namesVersions(), "a causal context");
    }

    private static void refuseIf(Caller caller, boolean isAsked, String what) {
        if (isAsked) {
            throw new IllegalArgumentException("Keyspace '" + caller.settings().name()
                    + "' is linearizable and always uses a majority of the owners, so it does not support " + what
                    + ". Use the default options, or a causal or last-write-wins keyspace.");
        }
    }

    private static Operation operationOf(Optional<byte[]> value) {
        return value.isPresent() ? Operation.PUT : Operation.DELETE;
    }

    private static ReadResult readResult(KeyOutcome outcome) {
        KeyValue seen = outcome.seen();
        return seen.value()
                .<ReadResult>map(value -> new ReadResult.Found(
                        List.of(new Sibling(
                                value.clone(), new Dot(0, seen.version()), HybridClock.millisOf(seen.timestamp()))),
                        Context.NONE,
                        outcome.receipt()))
                .orElseGet(() -> new ReadResult.Absent(Context.NONE, outcome.receipt()));
    }

    /** The round found the value alive, so some time remains even if the round ended after the expiry. */
    private TimedRead timedRead(KeyOutcome outcome) {
        KeyValue seen = outcome.seen();
        if (seen.value().isEmpty() || seen.expiryMillis() == 0) {
            return ReadResults.lasting(readResult(outcome));
        }
        return new TimedRead(
                readResult(outcome),
                Map.of(new Dot(0, seen.version()), Instant.ofEpochMilli(seen.expiryMillis())),
                Optional.of(Duration.ofMillis(
                        Math.max(1, seen.expiryMillis() - node.time().millis()))));
    }

    private static WriteResult writeResult(long version, Optional<byte[]> value, Receipt receipt) {
        return new WriteResult(new Dot(0, version), value.isPresent() ? 1 : 0, Context.NONE, false, receipt);
    }
}
