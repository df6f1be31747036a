package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.OverloadedException;
import io.annulus.api.WriteOptions;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Calls a keyspace, and waits while the node is overloaded, because Redis clients expect to be slowed down rather than refused. Any thread. */
final class Store {
    /** The node admits each scan as a megabyte, so many at once would crowd out other requests. */
    private static final int MOST_SCANS = 4;

    private final Keyspace keyspace;

    /** The end of the last scan of each lane. */
    private final Queue<CompletionStage<Boolean>> lanes =
            new ArrayDeque<>(Collections.nCopies(MOST_SCANS, completedFuture(true)));

    Store(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    KeyspaceSettings settings() {
        return keyspace.settings();
    }

    /** Refuses a command that reads and writes a key in one step, unless that is atomic. */
    void requireAtomic(Call call) {
        if (!settings().linearizable()) {
            throw Refusal.refused("This " + call.job.name()
                    + " reads and writes in one step, so it needs a linearizable keyspace, but '"
                    + settings().name() + "' is " + settings().mode().text()
                    + ". Select a database whose keyspace has mode = linearizable.");
        }
        WriteOptions.Level level = call.client.write.level();
        if (level != WriteOptions.Level.KEYSPACE && level != WriteOptions.Level.QUORUM) {
            throw Refusal.refused(
                    "A linearizable keyspace always uses a majority. Send ANNULUS.CONSISTENCY DEFAULT DEFAULT.");
        }
    }

    private long deadlineNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings().timeoutMillis());
    }

    /** @param operation one call of the keyspace */
    <T> CompletableFuture<T> call(Function<Keyspace, CompletionStage<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        attempt(operation, deadlineNanos(), result);
        return result;
    }

    private <T> void attempt(
            Function<Keyspace, CompletionStage<T>> operation, long deadlineNanos, CompletableFuture<T> result) {
        try {
            operation.apply(keyspace).whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else if (Refusal.causeOf(failure) instanceof OverloadedException notApplied
                        && System.nanoTime() - deadlineNanos < 0) {
                    long millis = Math.max(1, Math.min(notApplied.retryAfterMillis(), 100));
                    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                            .execute(() -> attempt(operation, deadlineNanos, result));
                } else {
                    result.completeExceptionally(failure);
                }
            });
        } catch (IllegalArgumentException e) {
            result.completeExceptionally(Refusal.refused(e.getMessage()));
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /** As {@link #call}, for the read of a page. */
    <T> CompletionStage<T> scan(Function<Keyspace, CompletionStage<T>> operation) {
        long deadlineNanos = deadlineNanos();
        synchronized (lanes) {
            CompletionStage<T> result = lanes.remove()
                    .thenCompose(free -> System.nanoTime() - deadlineNanos < 0
                            ? call(operation)
                            : failedFuture(Refusal.tryAgain("The command timed out behind other scans. Retry.")));
            lanes.add(result.handle((value, failure) -> true));
            return result;
        }
    }
}
