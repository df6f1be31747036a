package io.annulus.replication.keyspace;

import io.annulus.api.ConditionalResult;
import io.annulus.api.Context;
import io.annulus.api.Expected;
import io.annulus.api.Merge;
import io.annulus.api.Operation;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.Sibling;
import io.annulus.api.Spread;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Dot;
import io.annulus.replication.cas.KeyCommand;
import io.annulus.replication.cas.KeyOutcome;
import io.annulus.replication.client.Access;
import io.annulus.replication.client.StoreStage;
import io.annulus.replication.context.NodeContext;
import io.annulus.spi.consensus.KeyValue;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The operations of one consumer's handle of a linearizable keyspace. Keys were checked and copied. Any thread; never blocks. */
final class LinearizableKeys {
    private final StoreKeyspace store;
    private final Operations operations;
    private final Access access;
    private final NodeContext node;

    LinearizableKeys(StoreKeyspace store, Operations operations, Access access, NodeContext node) {
        this.store = store;
        this.operations = operations;
        this.access = access;
        this.node = node;
    }

    StoreStage<ReadResult> get(byte[] key, ReadOptions options) {
        check(options);
        return submit(
                KeyCommand.read(key, Optional.empty())
                        .withSession(options.session().isPresent()),
                Operation.GET,
                options.timeoutMillis(),
                LinearizableKeys::readResult);
    }

    CompletionStage<WriteResult> write(byte[] key, Optional<byte[]> value, WriteOptions options) {
        return submit(
                command(key, Optional.empty(), value, options),
                operationOf(value),
                options.timeoutMillis(),
                outcome -> writeResult(outcome.applied().orElseThrow(), value, outcome.receipt()));
    }

    CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options) {
        return submit(
                command(key, Optional.of(expected), value, options),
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

    /** A write that the key does not list may be older than the list, or still be retried by its node, so its fate stays unknown. */
    CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        return submit(
                KeyCommand.read(key, Optional.of(id)),
                Operation.OUTCOME,
                0,
                outcome -> outcome.applied().isPresent() ? WriteFate.APPLIED : WriteFate.UNKNOWN);
    }

    /** One command, which waits in the key's queue like any other. A failed function is a read, and is reported once that is decided. */
    CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        check(write);
        check(read);
        StoreStage<KeyOutcome> decided = new StoreStage<>(access.callbacks());
        Consumer<byte[]> checkSize = value -> {
            store.checks().checkSize(value, write);
            access.checkSize((long) key.length + value.length);
        };
        UpdateFunction function = new UpdateFunction(merge, checkSize, access, node.loop(), decided);
        StoreStage<WriteResult> stage = decided.mapped(outcome -> {
            Optional<byte[]> value = function.value();
            return writeResult(outcome.applied().orElseThrow(), value, outcome.receipt());
        });
        operations.decide(
                store.settings().name(),
                access,
                KeyCommand.update(key, function, write.ttlMillis()),
                Operation.PUT,
                store.orDefault(write.timeoutMillis()),
                outcome -> {
                    access.moved(function.bytes(), 0);
                    return outcome;
                },
                decided);
        return stage;
    }

    private KeyCommand command(byte[] key, Optional<Expected> expected, Optional<byte[]> value, WriteOptions options) {
        check(options);
        return new KeyCommand(
                key,
                true,
                expected,
                value,
                value.isPresent() ? options.ttlMillis() : 0,
                options.writeId(),
                false,
                Optional.empty(),
                false);
    }

    private void check(ReadOptions options) {
        boolean isMajority = EnumSet.of(ReadOptions.Level.KEYSPACE, ReadOptions.Level.QUORUM, ReadOptions.Level.ATOMIC)
                .contains(options.level());
        refuseIf(
                !isMajority || options.fallback().isPresent(),
                "a read at level " + options.level()
                        + options.fallback().map(any -> " with a fallback").orElse(""));
    }

    private void check(WriteOptions options) {
        refuseIf(
                options.level() != WriteOptions.Level.KEYSPACE && options.level() != WriteOptions.Level.QUORUM,
                "a write at level " + options.level());
        refuseIf(options.fallback().isPresent(), "a fallback");
        refuseIf(options.sloppy().orElse(false), "a sloppy quorum");
        refuseIf(!options.spread().equals(Spread.ANY), "a number of racks or synced replicas");
        refuseIf(!options.context().isNone(), "a causal context");
    }

    private void refuseIf(boolean isAsked, String what) {
        if (isAsked) {
            throw new IllegalArgumentException("Keyspace '" + store.settings().name()
                    + "' is linearizable and always uses a majority of the owners, so it does not support " + what
                    + ". Use the default options, or a causal or last-write-wins keyspace.");
        }
    }

    private <T> StoreStage<T> submit(
            KeyCommand command, Operation operation, int timeoutMillis, Function<KeyOutcome, T> result) {
        StoreStage<T> stage = new StoreStage<>(access.callbacks());
        operations.decide(
                store.settings().name(), access, command, operation, store.orDefault(timeoutMillis), result, stage);
        return stage;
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

    private static WriteResult writeResult(long version, Optional<byte[]> value, Receipt receipt) {
        return new WriteResult(new Dot(0, version), value.isPresent() ? 1 : 0, Context.NONE, false, receipt);
    }
}
