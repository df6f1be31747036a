package io.annulus.runtime.system;

import io.annulus.runtime.ReportLimit;
import io.annulus.runtime.TimerWheel;
import io.annulus.spi.health.LoopFault;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.loop.Delays;
import io.annulus.spi.loop.Wait;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Pollable;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.spi.text.EscapedLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jctools.queues.MpscUnboundedArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's event loop on a thread of its own, {@code kv-loop}. Each turn takes a bounded batch of each source: background slices, completions,
 * tasks of outside callers, timers, and every pollable once; so none starves another. Without work it sleeps until a
 * task, a timer or a datagram is due; see {@link LoopSleep}.
 *
 * <p>Lifecycle: {@link #start} once, {@link #close} any number of times; then tasks of outside callers that were taken still
 * run, so that each is answered, and completions and timers are dropped. A task that throws is logged and the loop goes on,
 * except after an error of the JVM itself such as want of memory: that may have cut a change of protocol state in two, so the
 * loop stops, {@link #failure} says why, and every later task is refused.
 */
public final class NodeLoop implements EventLoop, AutoCloseable {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(NodeLoop.class));

    /** Most tasks of one source in one turn. */
    static final int BATCH = 256;

    /**
     * Most tasks of outside callers in one turn. Their messages leave when the turn ends, so a short turn lets the replicas
     * work on some requests while this node starts the next ones.
     */
    private static final int CALLER_BATCH = 32;

    private static final int QUEUE_CHUNK = 1024;
    private static final int REPORTS_PER_PERIOD = 10;
    private static final long REPORT_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long STOP_LIMIT_MILLIS = 5_000;
    private static final Pollable[] NO_POLLABLES = {};

    private final TimeSource time;
    private final Thread thread;
    private final LoopMonitor monitor;
    private final Queue<Runnable> completions = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);
    private final Queue<Runnable> outside = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);
    private final int capacity;
    /** One permit for each further outside task that no other limit has admitted. */
    private final Semaphore places;
    /** Bounded by the steps that the jobs run at a time. */
    private final Queue<Runnable> slices = new ArrayDeque<>();

    private final LongAdder refused = new LongAdder();
    private final TimerWheel timers;
    private final Budget background;
    private final Delays delays;
    private final ReportLimit reports;
    private final LoopSleep sleep;
    private final BooleanSupplier hasWork = this::hasWork;
    private final Consumer<Runnable> timerRunner = this::runTimer;
    private final Queue<Runnable> endOfTurn = new ArrayDeque<>();
    private final AtomicReference<Pollable[]> pollables = new AtomicReference<>(NO_POLLABLES);

    /** Set by close and by an error of the JVM, read by the loop at each turn and by whoever hands in a task. */
    private volatile boolean stopped;
    /** The pollables of the current turn; owned by the loop. */
    private Pollable[] polled = NO_POLLABLES;
    /** Tasks of outside callers that were run; owned by the loop. */
    private long done;

    /**
     * A loop that was not started.
     *
     * @param queueCapacity most tasks of outside callers that wait, not counting admitted ones
     */
    public NodeLoop(TimeSource time, int queueCapacity) {
        this("kv-loop", time, queueCapacity, Delays.NONE);
    }

    NodeLoop(String threadName, TimeSource time, int queueCapacity, Delays delays) {
        this.delays = delays;
        thread = Threads.daemon(threadName, this::run);
        monitor = new LoopMonitor(thread);
        sleep = new LoopSleep(thread);
        this.time = Objects.requireNonNull(time, "time");
        capacity = queueCapacity;
        places = new Semaphore(queueCapacity);
        long now = time.nanos();
        timers = new TimerWheel(now);
        background = new Budget(time::nanos);
        reports = new ReportLimit(REPORTS_PER_PERIOD, REPORT_PERIOD_NANOS, now);
    }

    /** Starts the thread; once. */
    public void start() {
        thread.start();
    }

    @Override
    public Budget background() {
        return background;
    }

    @Override
    public Delays delays() {
        return delays;
    }

    @Override
    public boolean tryExecute(Runnable task) {
        Objects.requireNonNull(task, "task");
        if (!places.tryAcquire()) {
            refused.increment();
            return false;
        }
        return tryExecuteAdmitted(() -> {
            places.release();
            task.run();
        });
    }

    @Override
    public boolean tryExecuteAdmitted(Runnable task) {
        if (stopped) {
            refused.increment();
            return false;
        }
        outside.add(task);
        wake();
        return true;
    }

    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task, "task");
        if (!stopped) {
            completions.add(task);
            wake();
        }
    }

    @Override
    public void executeInBackground(Runnable slice) {
        if (onLoop()) {
            slices.add(slice);
        } else {
            execute(() -> slices.add(slice));
        }
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        if (!onLoop()) {
            throw new IllegalStateException("timers must be scheduled on the event loop, not on thread '"
                    + Thread.currentThread().getName() + "'; submit a task that schedules the timer");
        }
        return timers.schedule(time.nanos(), delayNanos, task);
    }

    @Override
    public Cancellable addPollable(Pollable pollable) {
        Objects.requireNonNull(pollable, "pollable");
        changePollables(all -> all.add(pollable));
        AtomicBoolean cancelled = new AtomicBoolean();
        return () -> {
            if (cancelled.compareAndSet(false, true)) {
                changePollables(all -> all.remove(pollable));
            }
        };
    }

    /** Runs a task once after the current turn, before the loop can sleep. Call it only on the loop. */
    void atEndOfTurn(Runnable task) {
        endOfTurn.add(task);
    }

    @Override
    public boolean onLoop() {
        return Thread.currentThread() == thread;
    }

    @Override
    public Optional<LoopFault> fault() {
        return monitor.fault();
    }

    @Override
    public Cancellable onFault(Consumer<LoopFault> listener) {
        return monitor.listen(listener);
    }

    /** Checks whether the loop is stuck, and returns whether it has a fault. Runs on the watchdog's thread. */
    boolean inspect(long elapsedMillis) {
        monitor.inspect(elapsedMillis, hasTasks() ? 0 : sleep.allowedMillis());
        return fault().isPresent();
    }

    /** The queue of outside callers, without the admitted tasks; on the loop. */
    Stage stage() {
        return new Stage("loop.tasks", "tasks", capacity - places.availablePermits(), capacity, done, refused.sum());
    }

    /** The error that stopped the loop; null while it runs and after a close. */
    Throwable failure() {
        return monitor.failure();
    }

    /**
     * Stops the loop after its current task, and waits for that at most five seconds; then the thread is interrupted. Called
     * on the loop it does not wait.
     */
    @Override
    public void close() {
        stopped = true;
        wake();
        if (onLoop()) {
            return;
        }
        if (!Threads.join(thread, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_LIMIT_MILLIS))) {
            LOG.error(
                    "The event loop did not stop within {} ms and is being interrupted. Its current task is at"
                            + " {}.",
                    STOP_LIMIT_MILLIS,
                    Watchdog.placeOf(thread));
            thread.interrupt();
        }
    }

    private void run() {
        try {
            while (!stopped) {
                if (turn() == 0 && slices.isEmpty() && !hasWork()) {
                    rest();
                }
            }
        } catch (Throwable e) {
            // Outside of any task, such as want of memory in a turn itself: the thread ends, and nobody may wait for
            // it.
            stop(e);
        }
        completions.clear();
        slices.clear();
        if (failure() == null) {
            runWhatWasTaken();
        }
        outside.clear();
    }

    /** Whoever was not refused waits for an answer, be it that the store is closed. */
    private void runWhatWasTaken() {
        for (Runnable task = outside.poll(); task != null && failure() == null; task = outside.poll()) {
            runTask(task);
        }
        endTurn();
    }

    /** Returns the work done by the pollables. They run last, so they have seen the effects of this turn's tasks. */
    private int turn() {
        long beginNanos = delays.nanos();
        monitor.step();
        drain(slices, 1);
        drain(completions, BATCH);
        int taken = drain(outside, CALLER_BATCH);
        done += taken;
        timers.expire(time.nanos(), BATCH, timerRunner);
        int work = 0;
        polled = pollables.get();
        for (Pollable pollable : polled) {
            work += poll(pollable);
        }
        endTurn();
        delays.workEnded(Wait.LOOP, beginNanos);
        return work;
    }

    private void endTurn() {
        for (Runnable task = endOfTurn.poll(); task != null; task = endOfTurn.poll()) {
            runTask(task);
        }
    }

    private int drain(Queue<Runnable> queue, int most) {
        int done = 0;
        while (done < most && !stopped) {
            Runnable task = queue.poll();
            if (task == null) {
                break;
            }
            runTask(task);
            done++;
        }
        return done;
    }

    private void runTimer(Runnable task) {
        if (!stopped) {
            runTask(task);
        }
    }

    private void runTask(Runnable task) {
        monitor.step();
        try {
            task.run();
        } catch (Throwable e) {
            report(e, "task");
        }
    }

    private int poll(Pollable pollable) {
        if (stopped) {
            return 0;
        }
        try {
            return pollable.poll();
        } catch (Throwable e) {
            report(e, "pollable");
            return 0;
        }
    }

    /** Covers every change after which another thread calls {@link #wake}. */
    private boolean hasWork() {
        return stopped || hasTasks() || pollables.get() != polled;
    }

    /** Any thread. */
    private boolean hasTasks() {
        return !completions.isEmpty() || !outside.isEmpty();
    }

    private void rest() {
        long nanos = timers.nanosToNext(time.nanos());
        if (nanos > 0) {
            try {
                sleep.sleep(polled, nanos, hasWork);
            } catch (RuntimeException e) {
                report(e, "pollable");
            }
        }
    }

    private void wake() {
        if (!onLoop()) {
            sleep.wake();
        }
    }

    private void report(Throwable e, String source) {
        if (e instanceof VirtualMachineError && !(e instanceof StackOverflowError)) {
            stop(e);
            return;
        }
        if (reports.allows(time.nanos())) {
            long suppressed = reports.takeSuppressed();
            LOG.error(
                    "A {} on the event loop failed{}.",
                    source,
                    suppressed == 0 ? "" : "; " + suppressed + " earlier failures were not logged",
                    e);
        }
    }

    private void stop(Throwable e) {
        monitor.died(e);
        stopped = true;
        LOG.error(
                "The event loop on thread {} is stopping after a fatal JVM error. Restart the node's bundles or its JVM.",
                thread.getName(),
                e);
    }

    private void changePollables(Consumer<List<Pollable>> change) {
        pollables.updateAndGet(old -> {
            List<Pollable> all = new ArrayList<>(List.of(old));
            change.accept(all);
            return all.toArray(NO_POLLABLES);
        });
        wake();
    }
}
