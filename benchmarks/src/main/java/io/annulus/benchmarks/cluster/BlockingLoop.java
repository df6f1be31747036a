package io.annulus.benchmarks.cluster;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Repeats a blocking operation on 64 threads. Every success is reported as a write. */
final class BlockingLoop implements Load {
    private static final int THREADS = 64;

    private final CountDownLatch running = new CountDownLatch(THREADS);
    private final AtomicLong remaining;

    private BlockingLoop(long operations) {
        remaining = new AtomicLong(operations);
    }

    static BlockingLoop start(Runnable operation, long operations, Listener listener) {
        BlockingLoop loop = new BlockingLoop(operations);
        for (int number = 1; number <= THREADS; number++) {
            Thread caller = new Thread(() -> loop.repeat(operation, listener), "bench-caller-" + number);
            caller.setDaemon(true);
            caller.start();
        }
        return loop;
    }

    void awaitEnd() throws InterruptedException {
        running.await();
    }

    @Override
    public int stop() throws InterruptedException {
        remaining.set(0);
        return running.await(DRAIN_SECONDS, TimeUnit.SECONDS) ? 0 : (int) running.getCount();
    }

    private void repeat(Runnable operation, Listener listener) {
        while (remaining.getAndDecrement() > 0) {
            long startNanos = System.nanoTime();
            try {
                operation.run();
                listener.onReply(startNanos, Workload.Outcome.WRITTEN);
            } catch (RuntimeException e) {
                listener.onFailure(startNanos, e);
            }
        }
        running.countDown();
    }
}
