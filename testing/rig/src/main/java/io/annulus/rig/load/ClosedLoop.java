package io.annulus.rig.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Keeps a fixed number of operations in flight. The thread that completes an operation starts the next one. Any thread. */
public final class ClosedLoop {

    private final BooleanSupplier goesOn;
    private final CountDownLatch running;

    /** Makes the operations of one slot, one at a time. */
    public interface Caller {
        /** Starts an operation, and runs {@code next} on any thread when it has ended. */
        void call(Runnable next);
    }

    /** Starts the slots. Each keeps its starter's thread for as long as its operations end synchronously. */
    public ClosedLoop(int slots, Executor starter, BooleanSupplier goesOn, IntFunction<Caller> callers) {
        this.goesOn = goesOn;
        running = new CountDownLatch(slots);
        IntStream.range(0, slots)
                .mapToObj(callers)
                .forEach(caller -> starter.execute(() -> run(caller, new AtomicInteger())));
    }

    /** The operations per second that complete with true. An operation gets the number of its slot. Ends at the first failure and throws it. */
    public static double rate(int slots, Executor starter, long millis, IntFunction<CompletionStage<Boolean>> operation)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        LongAdder counted = new LongAdder();
        AtomicReference<Throwable> failed = new AtomicReference<>();
        BooleanSupplier goesOn = () -> failed.get() == null && System.nanoTime() - startNanos < millis * 1_000_000;
        IntFunction<Caller> callers = slot -> next -> CompletableFuture.completedFuture(slot)
                .thenCompose(operation::apply)
                .whenComplete((counts, failure) -> {
                    failed.compareAndSet(null, failure);
                    counted.add(failure == null && counts ? 1 : 0);
                    next.run();
                });
        new ClosedLoop(slots, starter, goesOn, callers).awaitEnd();
        if (failed.get() != null) {
            throw new IllegalStateException("An operation failed.", failed.get());
        }
        return counted.sum() * 1e9 / (System.nanoTime() - startNanos);
    }

    public void awaitEnd() throws InterruptedException {
        running.await();
    }

    /** Returns the number of operations that have not ended in that time. */
    public int awaitEnd(long seconds) throws InterruptedException {
        return running.await(seconds, TimeUnit.SECONDS) ? 0 : (int) running.getCount();
    }

    /** Of the sender and the callback, the one that finishes last continues, so the stack stays flat. */
    private void run(Caller caller, AtomicInteger unfinished) {
        while (goesOn.getAsBoolean()) {
            unfinished.set(2);
            caller.call(() -> {
                if (unfinished.decrementAndGet() == 0) {
                    run(caller, unfinished);
                }
            });
            if (unfinished.decrementAndGet() > 0) {
                return;
            }
        }
        running.countDown();
    }
}
