package io.annulus.internal.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/** Waits for the store's stages, which always end by their own timeouts. Any thread but the event loop. */
public final class Blocking {
    private static final int MOST_PAUSE_MILLIS = 100;

    private Blocking() {}

    /**
     * As {@link #await}, but a call that has found the node's queue full tries again for half of its timeout. It holds no memory there meanwhile.
     *
     * @param again makes the call with the milliseconds that are left
     */
    public static <T> T awaitRoom(
            CompletionStage<T> first, IntSupplier timeout, IntFunction<CompletionStage<T>> again) {
        if (!QueuedCall.lacksRoom(first)) {
            return await(first);
        }
        int timeoutMillis = timeout.getAsInt();
        long beginNanos = System.nanoTime();
        long waitedMillis = 0;
        CompletionStage<T> attempt = first;
        for (int pause = 1;
                QueuedCall.lacksRoom(attempt) && waitedMillis + pause < timeoutMillis / 2;
                pause = Math.min(MOST_PAUSE_MILLIS, 2 * pause)) {
            ((QueuedCall) attempt).willRetry();
            await(new CompletableFuture<Boolean>().completeOnTimeout(true, pause, TimeUnit.MILLISECONDS));
            waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
            if (waitedMillis < timeoutMillis) {
                attempt = again.apply((int) (timeoutMillis - waitedMillis));
            }
        }
        return await(attempt);
    }

    /** The result. An unchecked failure is thrown as it is. An interrupt does not end the wait, and stays set. */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
