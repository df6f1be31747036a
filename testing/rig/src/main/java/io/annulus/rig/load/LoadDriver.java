package io.annulus.rig.load;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Runs numbered asynchronous operations from the calling thread, with a limit on those in flight, and waits for their end. */
public final class LoadDriver {

    /** At this limit a paced load pauses, and the pause counts as latency. */
    private static final int MAX_PACED_IN_FLIGHT = 100_000;

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LIMIT_SECONDS = 120;

    private final LatencyHistogram latencies = LatencyHistogram.shared();
    private final FailureCounts failures = new FailureCounts();
    private final IntFunction<CompletionStage<?>> operation;
    private final int inFlight;
    private final Semaphore places;
    private final long startNanos;
    private int begun;

    /** The result of a run. The operations and the latencies include the failures. */
    public record Outcome(int operations, FailureCounts failures, LatencyHistogram latencies, double seconds) {

        public double perSecond() {
            return operations / seconds;
        }
    }

    private LoadDriver(int inFlight, long startNanos, IntFunction<CompletionStage<?>> operation) {
        this.operation = operation;
        this.inFlight = inFlight;
        this.places = new Semaphore(inFlight);
        this.startNanos = startNanos;
    }

    /** Runs the operations from 0 to before {@code count} as fast as they complete. */
    public static Outcome run(int count, int inFlight, IntFunction<CompletionStage<?>> operation) {
        LoadDriver driver = new LoadDriver(inFlight, System.nanoTime(), operation);
        while (driver.begun < count) {
            driver.begin(System.nanoTime());
        }
        return driver.finish();
    }

    /** As {@link #run}, but ends at the first failure and throws it. */
    public static Outcome runOrThrow(int count, int inFlight, IntFunction<CompletionStage<?>> operation) {
        LoadDriver driver = new LoadDriver(inFlight, System.nanoTime(), operation);
        while (driver.begun < count && driver.failures.isEmpty()) {
            driver.begin(System.nanoTime());
        }
        Outcome outcome = driver.finish();
        if (!driver.failures.isEmpty()) {
            throw new IllegalStateException("Operations failed: " + driver.failures.lines());
        }
        return outcome;
    }

    /** Starts operations on a fixed schedule while {@code goesOn} accepts their numbers. Latency counts from when each was due. */
    public static Outcome pace(
            long startNanos, int perSecond, IntPredicate goesOn, IntFunction<CompletionStage<?>> operation) {
        LoadDriver driver = new LoadDriver(MAX_PACED_IN_FLIGHT, startNanos, operation);
        while (goesOn.test(driver.begun)) {
            long dueNanos = startNanos + driver.begun * SECOND_NANOS / perSecond;
            while (dueNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            driver.begin(dueNanos);
        }
        return driver.finish();
    }

    private void begin(long dueNanos) {
        take(1);
        operation.apply(begun++).whenComplete((result, failure) -> {
            latencies.record(System.nanoTime() - dueNanos);
            if (failure != null) {
                failures.add(failure, (dueNanos - startNanos) / SECOND_NANOS);
            }
            places.release();
        });
    }

    private Outcome finish() {
        take(inFlight);
        return new Outcome(begun, failures, latencies, (System.nanoTime() - startNanos) / 1e9);
    }

    private void take(int count) {
        try {
            if (!places.tryAcquire(count, LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("Operations did not complete within " + LIMIT_SECONDS + " s.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The load was interrupted.", e);
        }
    }
}
