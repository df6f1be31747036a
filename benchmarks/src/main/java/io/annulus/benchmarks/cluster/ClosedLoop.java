package io.annulus.benchmarks.cluster;

import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Keeps a fixed number of operations in flight. The thread that completes an operation starts the next one. */
final class ClosedLoop implements Load {

    /** Keeps a store that refuses requests from being flooded with new ones. */
    private static final long PAUSE_AFTER_FAILURE_NANOS = 1_000_000;

    private final Workload workload;
    private final Listener listener;
    private final CountDownLatch runningSlots;

    /** Set by the measuring thread, read by whichever thread runs a slot. */
    private volatile boolean isStopped;

    private ClosedLoop(Workload workload, int inFlight, Listener listener) {
        this.workload = workload;
        this.listener = listener;
        runningSlots = new CountDownLatch(inFlight);
    }

    static ClosedLoop start(Workload workload, int inFlight, Listener listener) {
        ClosedLoop loop = new ClosedLoop(workload, inFlight, listener);
        // With fixed seeds, every short turn would repeat the keys of the one before.
        SplittableRandom seeds = new SplittableRandom();
        for (int slot = 1; slot <= inFlight; slot++) {
            // A thread per slot, because a slot keeps its thread for as long as the store replies synchronously.
            Thread starter = new Thread(loop.new Slot(seeds.nextLong()), "bench-slot-" + slot);
            starter.setDaemon(true);
            starter.start();
        }
        return loop;
    }

    @Override
    public int stop() throws InterruptedException {
        isStopped = true;
        return runningSlots.await(DRAIN_SECONDS, TimeUnit.SECONDS) ? 0 : (int) runningSlots.getCount();
    }

    /** One operation at a time. Of the sender and the callback, the one that finishes last continues, so the stack stays flat. */
    private final class Slot implements Runnable, Store.Callback {

        private final AtomicInteger unfinished = new AtomicInteger();
        private final SplittableRandom random;
        private Workload.Operation operation;
        private long startNanos;

        Slot(long seed) {
            random = new SplittableRandom(seed);
        }

        @Override
        public void run() {
            while (!isStopped) {
                operation = workload.next(random);
                unfinished.set(2);
                startNanos = System.nanoTime();
                workload.send(operation, this);
                if (unfinished.decrementAndGet() > 0) {
                    return;
                }
            }
            runningSlots.countDown();
        }

        @Override
        public void onDone(byte[] value, Throwable failure) {
            workload.report(operation, startNanos, value, failure, listener);
            if (failure != null) {
                LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
            }
            if (unfinished.decrementAndGet() == 0) {
                run();
            }
        }
    }
}
