package io.annulus.replication.update;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.Keyspace;
import io.annulus.api.Merge;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.WriteResult;
import io.annulus.replication.client.StoreStage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** One call of {@link Keyspace#update}. It belongs to one queue or round at a time, which hands it to one thread. */
final class PendingUpdate {

    /** The number of tries after which siblings are left. A try whose write was crowded out does not count. */
    static final int MAX_TRIES = 4;

    private final Merge merge;
    private final StoreStage<WriteResult> stage;
    private final long lastRetryNanos;
    private int tries;
    private boolean isWritten;

    /** @param lastRetryNanos until when a write that was crowded out is repeated */
    PendingUpdate(Merge merge, StoreStage<WriteResult> stage, long lastRetryNanos) {
        this.lastRetryNanos = lastRetryNanos;
        this.merge = merge;
        this.stage = stage;
    }

    /** Calls the consumer's function, which may block or throw. */
    Optional<byte[]> apply(List<byte[]> values) {
        tries++;
        return Objects.requireNonNull(merge.apply(values), "The update function returned null.");
    }

    /** A combined try can be discarded. Under contention the last one is combined anyway, and if it is discarded one more runs alone. */
    boolean mayCombine() {
        return tries < (isWritten ? MAX_TRIES : MAX_TRIES - 1);
    }

    boolean isRepeated() {
        return isWritten;
    }

    /** Records that the sibling limit has refused its write, and returns whether there is time for another. */
    boolean repeatsAfterRefusal(long nowNanos) {
        tries--;
        return nowNanos - lastRetryNanos < 0;
    }

    /** Records an acknowledged write, and returns whether the update must be repeated to merge siblings. */
    boolean repeatsAfter(WriteResult result) {
        isWritten = true;
        return result.siblings() > 1 && tries < MAX_TRIES;
    }

    /** @param executor runs the consumer's callbacks */
    void succeed(WriteResult result, Executor executor) {
        finish(() -> stage.complete(result), executor);
    }

    /** An update that was written once may be visible, whatever happened to its last try. */
    void fail(Throwable failure, Executor executor) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        Throwable reported =
                isWritten && cause instanceof AnnulusException known && known.effect() == Effect.NOT_APPLIED
                        ? new OutcomeUnknownException(
                                "The update was written, but merging it with concurrent siblings failed."
                                        + " Read the key, or repeat the update. The merge attempt failed with: "
                                        + known.getMessage(),
                                known.receipt())
                        : cause;
        finish(() -> stage.completeExceptionally(reported), executor);
    }

    private void finish(Runnable completion, Executor executor) {
        stage.whileStarved(completion);
        executor.execute(completion);
    }
}
