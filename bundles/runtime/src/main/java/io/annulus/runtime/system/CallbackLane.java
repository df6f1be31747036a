package io.annulus.runtime.system;

import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * The callback threads and the queue of one consumer. It starts with the configured number of threads, gains more while callbacks
 * block, and loses them when they are idle.
 *
 * <p>There can be more threads than {@link #MAX_BLOCKED}, and a call is refused while more callbacks than that run. So at most that
 * many threads wait for operations that they started themselves, and the other threads deliver the results that they wait for.
 *
 * <p>Waking a thread costs more than most callbacks do, so the event loop wakes one thread for all results of a turn, and that
 * thread drains the queue. If results are still queued a millisecond later, the loop wakes more threads. The watchdog does
 * the same at each inspection, so queued results are delivered even if the loop is stuck or dead.
 *
 * <p>Any thread, except that {@link #inspect} belongs to the watchdog.
 */
final class CallbackLane extends Lane {

    /** Callbacks of one consumer that may block at a time. */
    static final int MAX_BLOCKED = 128;

    /** Queued results at which calls are refused; operations that are in flight then come on top. */
    static final int MAX_QUEUED = 16_384;

    private static final long SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SHRINK_MILLIS = 5_000;
    private final int usualThreads;
    /** How long no callback has blocked; owned by the watchdog. */
    private long calmMillis;

    /** Whether a timer will call {@link #spread}; owned by the loop. */
    private boolean isSpreadDue;

    CallbackLane(String consumer, int threads, Supplier<String> threadNames, LongAdder done, NodeLoop loop) {
        super(
                consumer,
                new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>()),
                threadNames,
                done,
                loop);
        this.usualThreads = threads;
        pool.allowCoreThreadTimeOut(true);
        // Only a wake-up after shutdown is rejected, and shutdown has already woken threads for all queued tasks.
        pool.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    void handOver() {
        int waiting = queued.get();
        wake(Math.min(1, waiting));
        if (waiting > 1 && !isSpreadDue) {
            isSpreadDue = true;
            loop.schedule(SPREAD_NANOS, this::spread);
        }
    }

    /** Frees the results that are queued behind a slow or blocked callback. */
    private void spread() {
        isSpreadDue = false;
        wakeForAll();
    }

    @Override
    void wakeForAll() {
        wake(Math.min(queued.get(), pool.getCorePoolSize()));
    }

    /** A drain that has not started will see every task queued so far, so it counts as a wake-up. */
    private void wake(int threads) {
        for (int missing = threads - pool.getQueue().size(); missing > 0; missing--) {
            tryStart(() -> drain(() -> {}));
        }
    }

    @Override
    Optional<String> refusal() {
        if (running.get() > MAX_BLOCKED) {
            return Optional.of("more than " + MAX_BLOCKED + " callbacks of " + consumer
                    + " are blocked, so its calls are rejected until some return; chain stages with thenCompose"
                    + " instead of waiting, or run blocking work on a separate executor");
        }
        if (queued.get() >= MAX_QUEUED) {
            return Optional.of(MAX_QUEUED + " results are queued for the callbacks of " + consumer
                    + ", so its calls are rejected until the callbacks catch up; start fewer operations, or run"
                    + " slow work on a separate executor");
        }
        return Optional.empty();
    }

    @Override
    boolean isStarved() {
        return running.get() >= MAX_BLOCKED + usualThreads;
    }

    /** Adds threads for callbacks that block. Two for each, so that a burst of blocking callbacks is matched in a few steps. */
    @Override
    void inspect(long elapsedMillis) {
        int blocked = countBlocked(elapsedMillis);
        int wanted = usualThreads + Math.min(MAX_BLOCKED, 2 * blocked);
        calmMillis = blocked == 0 ? calmMillis + elapsedMillis : 0;
        if (wanted > pool.getCorePoolSize()) {
            pool.setMaximumPoolSize(wanted);
            pool.setCorePoolSize(wanted);
        } else if (calmMillis >= SHRINK_MILLIS && wanted < pool.getCorePoolSize()) {
            pool.setCorePoolSize(wanted);
            pool.setMaximumPoolSize(wanted);
        }
        wakeForAll();
    }
}
