package io.annulus.benchmarks.cluster;

import io.annulus.rig.load.PacedLoad;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/**
 * Chooses operations and sends them to a store. Any thread.
 *
 * @param keys chooses the number of the next key
 * @param readShare the probability that an operation is a read
 */
record Workload(Store store, Dataset dataset, ToLongFunction<SplittableRandom> keys, double readShare) {

    /** Keeps a store that refuses requests from being flooded with new ones. */
    private static final long PAUSE_AFTER_FAILURE_NANOS = 1_000_000;

    /** An operation with its bytes prepared, so that preparing them does not count as latency. A read has a null value. */
    record Operation(long number, byte[] key, byte[] value) {}

    /** How an operation ended. */
    enum Outcome {
        /** A read returned a value of its key. */
        READ,
        /** A write was acknowledged. */
        WRITTEN,
        /** A read found no value, although every key was loaded. */
        MISSING,
        /** A read returned a value that was never written to its key. */
        WRONG
    }

    /** Keeps a fixed number of operations in flight. */
    Load repeat(int inFlight, Load.Listener listener) {
        return Load.closed(inFlight, slot -> {
            // With fixed seeds, every short turn would repeat the keys of the one before.
            SplittableRandom random = new SplittableRandom();
            return done -> {
                Operation operation = next(random);
                long startNanos = System.nanoTime();
                send(operation, (value, failure) -> {
                    report(operation, startNanos, value, failure, listener.window());
                    if (failure != null) {
                        LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
                    }
                    done.run();
                });
            };
        });
    }

    /** Sends operations at a fixed rate. Latency counts from the time an operation was due, which avoids coordinated omission. */
    Load pace(int perSecond, Load.Listener listener) {
        SplittableRandom random = new SplittableRandom();
        PacedLoad load = new PacedLoad(perSecond, dueNanos -> {
            Operation operation = next(random);
            CompletableFuture<Void> ended = new CompletableFuture<>();
            send(operation, (value, failure) -> {
                report(operation, dueNanos, value, failure, listener.window());
                ended.complete(null);
            });
            return ended;
        });
        return () -> load.stop(Load.DRAIN_SECONDS);
    }

    private Operation next(SplittableRandom random) {
        long number = keys.applyAsLong(random);
        boolean isRead = random.nextDouble() < readShare;
        return new Operation(number, dataset.key(number), isRead ? null : dataset.newValue(number, random));
    }

    /** Starts an operation. An exception from the store goes to the callback. */
    private void send(Operation operation, Store.Callback callback) {
        try {
            if (operation.value() == null) {
                store.get(operation.key(), callback);
            } else {
                store.put(operation.key(), operation.value(), callback);
            }
        } catch (RuntimeException e) {
            callback.onDone(null, e);
        }
    }

    /** Checks the arguments of a store's callback and reports them. */
    private void report(Operation operation, long startNanos, byte[] value, Throwable failure, Window window) {
        if (failure != null) {
            window.onFailure(failure);
        } else if (operation.value() != null) {
            window.onReply(startNanos, Outcome.WRITTEN);
        } else if (value == null) {
            window.onReply(startNanos, Outcome.MISSING);
        } else {
            window.onReply(startNanos, dataset.isValueOf(operation.number(), value) ? Outcome.READ : Outcome.WRONG);
        }
    }
}
