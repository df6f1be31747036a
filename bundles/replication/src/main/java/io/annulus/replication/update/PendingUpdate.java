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

    /** The maximum number of calls of an update's function. */
    static final int MAX_TRIES = 4;

    private final Merge merge;
    private final StoreStage<WriteResult> stage;
    private int tries;
    private boolean isWritten;

    PendingUpdate(Merge merge, StoreStage<WriteResult> stage) {
        this.merge = merge;
        this.stage = stage;
    }

    /** Calls the consumer's function, which may block or throw. */
    Optional<byte[]> apply(List<byte[]> values) {
        tries++;
        return Objects.requireNonNull(merge.apply(values), "The update function returned null.");
    }

    /** A combined try can be discarded, so it must not be the last one. */
    boolean mayCombine() {
        return tries < MAX_TRIES - 1;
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
