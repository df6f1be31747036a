package io.annulus.benchmarks.cluster;

import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends operations at a fixed rate. Latency counts from the time an operation was due, which avoids coordinated omission. */
final class OpenLoop implements Load {

    /** At this limit, sending pauses, and the pause counts as latency of the delayed operations. */
    private static final int MAX_IN_FLIGHT = 20_000;

    private static final long FULL_PAUSE_NANOS = 100_000;

    private final Workload workload;
    private final double intervalNanos;
    private final Listener listener;
    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    private final Thread pacer = new Thread(this::pace, "bench-pacer");

    /** Set by the measuring thread, read by the pacer. */
    private volatile boolean isStopped;

    private OpenLoop(Workload workload, int perSecond, Listener listener) {
        this.workload = workload;
        this.listener = listener;
        intervalNanos = 1e9 / perSecond;
    }

    static OpenLoop start(Workload workload, int perSecond, Listener listener) {
        OpenLoop loop = new OpenLoop(workload, perSecond, listener);
        loop.pacer.setDaemon(true);
        loop.pacer.start();
        return loop;
    }

    @Override
    public int stop() throws InterruptedException {
        isStopped = true;
        pacer.join(TimeUnit.SECONDS.toMillis(DRAIN_SECONDS));
        return permits.tryAcquire(MAX_IN_FLIGHT, DRAIN_SECONDS, TimeUnit.SECONDS)
                ? 0
                : MAX_IN_FLIGHT - permits.availablePermits();
    }

    private void pace() {
        SplittableRandom random = new SplittableRandom();
        long firstNanos = System.nanoTime();
        long sent = 0;
        while (!isStopped) {
            long dueNanos = firstNanos + (long) (sent * intervalNanos);
            long earlyNanos = dueNanos - System.nanoTime();
            if (earlyNanos > 0) {
                LockSupport.parkNanos(earlyNanos);
            } else if (permits.tryAcquire()) {
                send(workload.next(random), dueNanos);
                sent++;
            } else {
                LockSupport.parkNanos(FULL_PAUSE_NANOS);
            }
        }
    }

    private void send(Workload.Operation operation, long dueNanos) {
        workload.send(operation, (value, failure) -> {
            workload.report(operation, dueNanos, value, failure, listener);
            permits.release();
        });
    }
}
