package io.annulus.runtime.system;

import io.annulus.api.admin.Problem;
import io.annulus.spi.text.EscapedLog;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A queue of callbacks and the threads that drain it. Subclasses decide how many threads there are. Any thread, unless a method says otherwise. */
abstract class Lane {
    static final long IDLE_SECONDS = 30;

    /** A callback that has run this long is a problem. */
    static final long REPORT_MILLIS = 5_000;

    /** A thread that computes or reads a socket counts as blocked after this long; one that waits counts at once. */
    private static final long BUSY_MILLIS = 200;

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Lane.class));

    final String consumer;
    final NodeLoop loop;

    /** Runs only {@link #drain}. Its queue holds the drains that have not started. */
    final ThreadPoolExecutor pool;

    /** Incremented before a task is queued and decremented after it is taken, so never less than the queue's size. */
    final AtomicInteger queued = new AtomicInteger();

    final AtomicInteger running = new AtomicInteger();

    /** Whether the last attempt to get a thread failed. */
    final AtomicBoolean isExhausted = new AtomicBoolean();

    private final Supplier<String> threadNames;
    private final LongAdder done;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<Worker> workers = new CopyOnWriteArrayList<>();

    /** Whether the loop will call {@link #handOver} at the end of this turn; owned by the loop. */
    private boolean isHandOverDue;

    Lane(String consumer, ThreadPoolExecutor pool, Supplier<String> threadNames, LongAdder done, NodeLoop loop) {
        this.consumer = consumer;
        this.pool = pool;
        this.threadNames = threadNames;
        this.done = done;
        this.loop = loop;
        pool.setThreadFactory(this::newWorker);
    }

    /** Wakes a thread for the tasks of one turn. Event loop only. */
    abstract void handOver();

    abstract void wakeForAll();

    /** Looks for blocked callbacks. Watchdog only. */
    abstract void inspect(long elapsedMillis);

    /** Why the consumer may start no operation now. */
    abstract Optional<String> refusal();

    abstract boolean isStarved();

    /** Returns false if the process can start no further thread. The watchdog tries again. */
    boolean tryStart(Runnable work) {
        try {
            pool.execute(work);
            isExhausted.set(false);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            workers.removeIf(worker ->
                    worker.creator == Thread.currentThread().getId() && worker.thread.getState() == Thread.State.NEW);
            if (!isExhausted.getAndSet(true) && !pool.isShutdown()) {
                LOG.error(
                        "No further thread can be started for {}, of which {} are blocked. The others wait.",
                        consumer,
                        running.get(),
                        e);
            }
            return false;
        }
    }

    private Thread newWorker(Runnable work) {
        Worker worker = new Worker(work, threadNames.get());
        workers.add(worker);
        return worker.thread;
    }

    /** Queues a task; what it throws is logged. */
    void execute(Runnable task) {
        Objects.requireNonNull(task, "task");
        queued.incrementAndGet();
        tasks.add(task);
        if (!loop.onLoop()) {
            wakeForAll();
        } else if (!isHandOverDue) {
            isHandOverDue = true;
            loop.atEndOfTurn(() -> {
                isHandOverDue = false;
                handOver();
            });
        }
    }

    /** @param taken runs before each task, once that counts as running */
    void drain(Runnable taken) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            run(task, taken);
            // One callback's interrupt must not reach the next. After an abort the queue is empty.
            Thread.interrupted();
        }
    }

    private void run(Runnable task, Runnable taken) {
        Worker worker = Worker.CURRENT.get();
        running.incrementAndGet();
        queued.decrementAndGet();
        worker.step();
        try {
            taken.run();
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("A callback of {} failed.", consumer, e);
        } finally {
            worker.step();
            running.decrementAndGet();
            done.increment();
        }
    }

    long waiting() {
        return (long) queued.get() + running.get();
    }

    boolean isUnused() {
        return workers.isEmpty() && queued.get() == 0 && pool.getQueue().isEmpty();
    }

    /** Watchdog only. */
    int countBlocked(long elapsedMillis) {
        workers.removeIf(worker -> worker.thread.getState() == Thread.State.TERMINATED);
        int blocked = 0;
        for (Worker worker : workers) {
            blocked += worker.isBlockedAfter(elapsedMillis) ? 1 : 0;
        }
        return blocked;
    }

    /** The callback that has been blocked longest, with its place, if that is too long or calls are refused. */
    Optional<Problem> problem() {
        Optional<String> refusal = refusal();
        Optional<Worker> worst = workers.stream().max(Comparator.comparingLong(worker -> worker.stalledMillis));
        if (worst.isEmpty() || refusal.isEmpty() && worst.get().stalledMillis < REPORT_MILLIS) {
            return Optional.empty();
        }
        Worker worker = worst.get();
        String place = "thread " + worker.thread.getName() + " has been at " + Watchdog.placeOf(worker.thread) + " for "
                + worker.stalledMillis / 1_000 + " s";
        return Optional.of(Problem.degraded(
                Problem.CALLBACKS,
                refusal.map(why -> why + "; " + place)
                        .orElse("a callback of " + consumer + " is not returning: " + place
                                + "; fix or restart that code")));
    }

    /** Takes no more tasks; queued ones still run. */
    void shutdown() {
        wakeForAll();
        pool.shutdown();
    }

    /** Interrupts the threads, and returns how many queued tasks that drops. */
    int abort() {
        int dropped = 0;
        while (tasks.poll() != null) {
            queued.decrementAndGet();
            dropped++;
        }
        pool.shutdownNow();
        return dropped;
    }

    /** Its threads that are alive. */
    Stream<Thread> threads() {
        return workers.stream().map(worker -> worker.thread).filter(Thread::isAlive);
    }

    private static final class Worker {
        private static final ThreadLocal<Worker> CURRENT = new ThreadLocal<>();

        private final Thread thread;

        /** Odd during a callback; written by this thread, read by the watchdog. */
        private final AtomicLong steps = new AtomicLong();

        private final long creator = Thread.currentThread().getId();
        private long seenSteps;

        /** How long the present callback has run; written by the watchdog, read by any thread. */
        private volatile long stalledMillis;

        Worker(Runnable work, String name) {
            thread = Threads.daemon(name, () -> {
                CURRENT.set(this);
                work.run();
            });
        }

        void step() {
            steps.lazySet(steps.getPlain() + 1);
        }

        boolean isBlockedAfter(long elapsedMillis) {
            long now = steps.get();
            stalledMillis = now == seenSteps && now % 2 == 1 ? stalledMillis + elapsedMillis : 0;
            seenSteps = now;
            return stalledMillis >= BUSY_MILLIS || stalledMillis > 0 && thread.getState() != Thread.State.RUNNABLE;
        }
    }
}
