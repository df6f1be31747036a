package io.annulus.internal.task;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waiting that an interrupt does not end: parts of a node that start or stop wait for each other, and would be left half done by a command that somebody gives
 * up. Any thread but the event loop.
 */
public final class Waits {

    private static final long LOOK_MILLIS = 1_000;

    private Waits() {}

    /** As {@link Future#get(long, TimeUnit)}, but an interrupt only prolongs it, by a second at most; the interrupt stays set. */
    public static <T> T get(Future<T> future, long millis) throws ExecutionException, TimeoutException {
        boolean isInterrupted = Thread.interrupted();
        long leftMillis = millis;
        try {
            while (true) {
                try {
                    return future.get(Math.min(leftMillis, LOOK_MILLIS), TimeUnit.MILLISECONDS);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                } catch (TimeoutException e) {
                    leftMillis -= LOOK_MILLIS;
                    if (leftMillis <= 0) {
                        throw e;
                    }
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
