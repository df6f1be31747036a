package io.annulus.replication.keyspace.operation;

import io.annulus.api.Context;
import io.annulus.api.Expiry;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.Operation;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.replication.keyspace.operation.Operations.Body;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.TimeWait;
import io.annulus.spi.metadata.RestoreMark;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * One consumer of one keyspace, in whose name operations are admitted. Any thread.
 *
 * @param inForce shared by all consumers of the keyspace; set by the event loop, read by their threads
 * @param expiry that of the view through which the consumer calls, if any
 */
public record Caller(
        NodeContext node,
        Operations operations,
        AtomicReference<InForce> inForce,
        ArgumentChecks checks,
        Access access,
        boolean usesDefaultTtl,
        Optional<Expiry> expiry) {

    public Caller with(Expiry other) {
        return new Caller(node, operations, inForce, checks, access, usesDefaultTtl, Optional.of(other));
    }

    public Caller with(Access other, boolean withDefaultTtl) {
        return new Caller(node, operations, inForce, checks, other, withDefaultTtl, expiry);
    }

    public KeyspaceSettings settings() {
        return inForce.get().settings();
    }

    public KeyspaceRules rules() {
        return inForce.get().rules();
    }

    public Merging merging() {
        return inForce.get().merging();
    }

    public int orDefault(int timeoutMillis) {
        return timeoutMillis == 0 ? settings().timeoutMillis() : timeoutMillis;
    }

    /** The options without a request to overwrite where every write does, or where a put adds to what a merge function combines. */
    public WriteOptions effective(WriteOptions options, Optional<byte[]> value) {
        boolean adds =
                value.isPresent() && merging().isAsked() && options.context().equals(Context.DEFAULT);
        return adds || settings().mode() != KeyspaceMode.CAUSAL && options.isOverwriting()
                ? options.withContext(Context.NONE)
                : options;
    }

    /** The consumer of an update, which keeps the key's expiry unless it asks for another. */
    public Caller updating(WriteOptions options) {
        return expiry.isEmpty() && options.ttlMillis() == 0 ? with(Expiry.keep()) : this;
    }

    /** @throws IllegalArgumentException if the options have a TTL that the view's expiry would override */
    public void checkTtl(WriteOptions options) {
        if (options.ttlMillis() != 0 && expiry.isPresent() && !expiry.get().equals(Expiry.keep())) {
            throw new IllegalArgumentException("TTL of " + options.ttlMillis() + " ms conflicts with expiry '"
                    + expiry.get() + "'. Specify only one of them.");
        }
    }

    /** The lifetime of a value that is written with these options. It throws as {@link #checkTtl} does. */
    public Lifetime lifetime(WriteOptions options) {
        checkTtl(options);
        return new Lifetime(
                options.ttlMillis() == 0 && usesDefaultTtl ? rules().defaultTtlMillis() : options.ttlMillis(), expiry);
    }

    /** A restore also takes the values from before the keyspace's limit was lowered. */
    public int mostValueBytes() {
        return access.isOfRestore()
                ? KeyspaceSettings.MAX_VALUE_BYTES
                : settings().maxValueBytes();
    }

    /** Whether keys may still arrive from a backup, so that this consumer must not take one for absent. Event loop only. */
    public boolean awaitsRestore() {
        return node.ring().isRestoring(settings().name()) && !access.isOfRestore();
    }

    /** A node may work on a restore for a while after it was abandoned, or after the keyspace was truncated for another. */
    public void checkRestore(Predicate<RestoreMark> isOwn) {
        if (access.isOfRestore()
                && RestoreMark.of(node.ring().agreed(), settings().name())
                        .filter(isOwn)
                        .isEmpty()) {
            throw new LimitExceededException(
                    "The restore has ended, or its keyspace was truncated. The key was not applied. See kv:backup status.",
                    Receipt.none(0));
        }
    }

    public UnavailableException restoreRefusal() {
        return Failures.restoring(settings().name());
    }

    public <T> CompletionStage<T> refused(byte[] tooLarge, WriteOptions options) {
        StoreStage<T> stage = newStage();
        stage.completeExceptionally(checks.tooLarge(tooLarge, options));
        return stage;
    }

    /** Counts a consumer's read toward the hot keys. */
    public void countRead(byte[] key) {
        operations.samples().count(settings().name(), key, 1, 0);
    }

    /** Counts a single write, and puts it behind the batches that were called before. */
    public void beforeWrite(byte[] key) {
        access.batchedWrites().startAll(key);
        countWrite(key);
    }

    /** Counts a consumer's write toward the hot keys. */
    public void countWrite(byte[] key) {
        operations.samples().count(settings().name(), key, 0, 1);
    }

    public <T> StoreStage<T> newStage() {
        return new StoreStage<>(access.callbacks());
    }

    /** The time by which values expire. */
    public StoreStage<Instant> confirmedTime() {
        return run(
                Operation.GET,
                0,
                0,
                (keyspace, leftMillis, done) -> TimeWait.then(
                        node,
                        true,
                        leftMillis,
                        done,
                        () -> done.onResult(Instant.ofEpochMilli(node.time().millis()))));
    }

    /** Runs an operation on one key. A timeout of 0 stands for the keyspace's. */
    public <T> StoreStage<T> submit(
            Operation kind, Optional<WriteId> id, long bytes, int timeoutMillis, StoreStage<T> stage, Body<T> body) {
        return submit(new Asked(settings().name(), kind, id, Asked.Scope.KEY), bytes, timeoutMillis, stage, body);
    }

    /** Runs an operation that spans many keys, nodes or steps, and therefore does not count in the keyspace's latencies. */
    public <T> StoreStage<T> run(Operation kind, long bytes, int timeoutMillis, Body<T> body) {
        return run(kind, bytes, timeoutMillis, newStage(), body);
    }

    /** Reads a page of an iteration, once the consumer has room for a full one. */
    public <T> StoreStage<T> readPage(int timeoutMillis, Body<T> body) {
        return submit(
                new Asked(settings().name(), Operation.GET, Optional.empty(), Asked.Scope.PAGE),
                0,
                timeoutMillis,
                newStage(),
                body);
    }

    /** As {@link #run}, with a stage that the operation knows. */
    public <T> StoreStage<T> run(Operation kind, long bytes, int timeoutMillis, StoreStage<T> stage, Body<T> body) {
        return submit(
                new Asked(settings().name(), kind, Optional.empty(), Asked.Scope.STEPS),
                bytes,
                timeoutMillis,
                stage,
                body);
    }

    private <T> StoreStage<T> submit(Asked asked, long bytes, int timeoutMillis, StoreStage<T> stage, Body<T> body) {
        operations.submit(asked, access, bytes, orDefault(timeoutMillis), stage, body);
        return stage;
    }
}
