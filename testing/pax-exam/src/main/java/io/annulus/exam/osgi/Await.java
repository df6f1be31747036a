package io.annulus.exam.osgi;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls for a result. */
final class Await {

    static final long POLL_MILLIS = 20;

    private Await() {}

    /** Returns the first result, or none after the limit. */
    static <T> Optional<T> within(Duration limit, Supplier<Optional<T>> attempt) {
        long begunNanos = System.nanoTime();
        Optional<T> result = attempt.get();
        while (result.isEmpty() && System.nanoTime() - begunNanos < limit.toNanos()) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting for a node.", e);
            }
            result = attempt.get();
        }
        return result;
    }
}
