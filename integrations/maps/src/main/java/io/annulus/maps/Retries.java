package io.annulus.maps;

import io.annulus.api.AnnulusException;
import io.annulus.api.OverloadedException;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.spi.map.MapHost;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The attempts of one call, which share a deadline. They run one after the other, on any thread. */
final class Retries {
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MOST_PAUSE_MILLIS = 500;

    /** An attempt with less time would only time out. */
    private static final int LEAST_ATTEMPT_MILLIS = 100;

    private final MapHost host;
    private final long deadlineNanos;
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    Retries(MapHost host, long millis) {
        this.host = host;
        this.deadlineNanos = host.nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Repeats an attempt after failures that have changed nothing and may pass. */
    <T> CompletionStage<T> run(Supplier<CompletionStage<T>> attempt) {
        return run(attempt, attempt);
    }

    /** The same with another first attempt. */
    <T> CompletionStage<T> run(Supplier<CompletionStage<T>> first, Supplier<CompletionStage<T>> attempt) {
        try {
            return first.get().exceptionallyCompose(failure -> afterFailure(causeOf(failure), attempt));
        } catch (AnnulusException e) {
            return afterFailure(e, attempt);
        }
    }

    private <T> CompletionStage<T> afterFailure(Throwable cause, Supplier<CompletionStage<T>> attempt) {
        return mayPass(cause) ? later(cause, () -> run(attempt)) : CompletableFuture.failedFuture(cause);
    }

    private static boolean mayPass(Throwable cause) {
        return cause instanceof UnavailableException
                || cause instanceof OverloadedException
                || cause instanceof StoreClosedException;
    }

    /** Goes on after a pause, or fails with the cause if the time is over or the node stops. */
    <T> CompletionStage<T> later(Throwable cause, Supplier<CompletionStage<T>> next) {
        long estimate = cause instanceof OverloadedException overload ? overload.retryAfterMillis() : 0;
        // The estimate may be as long as the last attempt has waited, and must not use up the time.
        long millis = Math.max(pauseMillis, Math.min(estimate, leftMillis() / 4));
        pauseMillis = Math.min(MOST_PAUSE_MILLIS, 2 * pauseMillis);
        if (leftMillis() < millis + LEAST_ATTEMPT_MILLIS) {
            return CompletableFuture.failedFuture(cause);
        }
        return host.pause(millis)
                .handle((none, stopped) -> stopped == null ? next.get() : CompletableFuture.<T>failedFuture(cause))
                .thenCompose(Function.identity());
    }

    /** At least 1. */
    int leftMillis() {
        return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - host.nanos()));
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
