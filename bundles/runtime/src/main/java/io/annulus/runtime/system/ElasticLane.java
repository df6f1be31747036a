package io.annulus.runtime.system;

import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * A lane on which no task waits for another. A thread that takes a task first wakes others for the rest of the queue. So quick tasks share a few
 * threads, the number doubles while tasks block, and the event loop starts at most one in a turn.
 */
final class ElasticLane extends Lane {
    /** Above what a node's subscriptions or leases can block at a time, unless the threads of ended ones never return. */
    private static final int MOST_THREADS = 32_768;

    /** Threads that were woken and have not looked at the queue yet. */
    private final AtomicInteger waking = new AtomicInteger();

    ElasticLane(String consumer, Supplier<String> threadNames, LongAdder done, NodeLoop loop) {
        super(
                consumer,
                new ThreadPoolExecutor(0, MOST_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>()),
                threadNames,
                done,
                loop);
    }

    @Override
    void handOver() {
        wakeOneOf(1);
    }

    @Override
    void wakeForAll() {
        wakeOneOf(1);
    }

    @Override
    void inspect(long elapsedMillis) {
        countBlocked(elapsedMillis);
        wakeForAll();
    }

    @Override
    Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    boolean isStarved() {
        return isExhausted.get();
    }

    /** No thread can be added afterwards, and a queued stop of a singleton must not wait for another. */
    @Override
    void shutdown() {
        for (int left = queued.get(); left > 0; left--) {
            wakeOneOf(MOST_THREADS);
        }
        super.shutdown();
    }

    /** Wakes a thread, unless so many are waking already, or one for each queued task. */
    private void wakeOneOf(int most) {
        if (waking.get() >= Math.min(most, queued.get())) {
            return;
        }
        waking.incrementAndGet();
        if (!tryStart(this::work)) {
            waking.decrementAndGet();
        }
    }

    private void work() {
        waking.decrementAndGet();
        drain(() -> {
            wakeOneOf(running.get());
            wakeOneOf(running.get());
        });
    }
}
