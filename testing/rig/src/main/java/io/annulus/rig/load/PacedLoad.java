package io.annulus.rig.load;

import io.annulus.rig.process.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/** Runs {@link LoadDriver#pace} on a thread of its own until it is closed. One thread controls it. */
public final class PacedLoad implements AutoCloseable {

    private final AtomicBoolean goesOn = new AtomicBoolean(true);
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CompletableFuture<LoadDriver.Outcome> outcome;

    /** @param operation gets the time at which it is due */
    public PacedLoad(int perSecond, LongFunction<CompletionStage<?>> operation) {
        long startNanos = System.nanoTime();
        IntFunction<CompletionStage<?>> counted = number -> {
            inFlight.incrementAndGet();
            return operation
                    .apply(startNanos + TimeUnit.SECONDS.toNanos(number) / perSecond)
                    .whenComplete((result, failure) -> inFlight.decrementAndGet());
        };
        outcome = CompletableFuture.supplyAsync(
                () -> LoadDriver.pace(startNanos, perSecond, any -> goesOn.get(), counted), Await.NEW_THREAD);
    }

    /** Closes the load, and returns the number of operations that have not ended in that time. */
    public int stop(long seconds) throws InterruptedException {
        close();
        Await.holdsWithin(Duration.ofSeconds(seconds), outcome::isDone);
        return inFlight.get();
    }

    /** Waits for the end of a closed load. */
    public LoadDriver.Outcome outcome() {
        return outcome.join();
    }

    @Override
    public void close() {
        goesOn.set(false);
    }
}
