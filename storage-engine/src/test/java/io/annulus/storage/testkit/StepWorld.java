package io.annulus.storage.testkit;

import static io.annulus.simulator.fake.Completions.succeeding;

import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Pollable;
import io.annulus.spi.storage.Table;
import io.annulus.storage.EngineThreads;
import io.annulus.storage.LsmEngine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;

/** The loop and the threads of an engine as queues of tasks, which one thread takes from in an order drawn from a seed. */
public final class StepWorld implements EventLoop {

    /** A timer with this delay never runs out. */
    public static final long NEVER = Long.MAX_VALUE;

    private final Random random;
    private final List<Deque<Runnable>> queues = new ArrayList<>();
    private final Deque<Runnable> loop = queue();
    private final List<Runnable> timers = new ArrayList<>();
    private long wallMillis;
    private Deque<Runnable> log = new ArrayDeque<>();
    private Deque<Runnable> reads = new ArrayDeque<>();

    public StepWorld(Random random) {
        this.random = random;
    }

    /** Threads of an engine; each runs its tasks in order. */
    public EngineThreads threads() {
        log = queue();
        Executor store = thread();
        Executor compaction = thread();
        Executor system = thread();
        reads = queue();
        return LsmThreads.of(log::add, store, compaction, system, reads::add);
    }

    /** Runs the loop's tasks, which start batches, and then the tasks of the newest engine's log thread. */
    public void settleLog() {
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
        while (!log.isEmpty()) {
            log.remove().run();
        }
    }

    /** Runs the tasks of the loop and of the newest engine's read thread, and no others. */
    public void settleReads() {
        while (!loop.isEmpty() || !reads.isEmpty()) {
            (loop.isEmpty() ? reads : loop).remove().run();
        }
    }

    /** Removes the task that was given to the loop last, so that a test can run it late. */
    public Runnable takeNewestTask() {
        return loop.removeLast();
    }

    /** Runs some task that waits; false when none does. */
    public boolean step() {
        int ready = 0;
        for (Deque<Runnable> queue : queues) {
            ready += queue.isEmpty() ? 0 : 1;
        }
        if (ready == 0) {
            return false;
        }
        int others = random.nextInt(ready);
        for (Deque<Runnable> queue : queues) {
            if (!queue.isEmpty() && others-- == 0) {
                queue.remove().run();
                break;
            }
        }
        return true;
    }

    /** Runs until no task waits. */
    public void settle() {
        while (step()) {
            // The next one.
        }
    }

    /** Makes a call, and runs no task after the one that completes it. Returns its result or its failure. */
    public <T> Object answer(Consumer<Completion<T>> call) {
        List<Object> answers = new ArrayList<>();
        call.accept(Completion.of(answers::add, answers::add));
        return first(answers);
    }

    /** The optional record of a key, or the failure of the read. */
    public Object answer(Table table, byte[] key) {
        return this.<Optional<byte[]>>answer(done -> table.read(Token.of(key), key, done));
    }

    /** Makes a call that must succeed, and runs no task after the one that completes it. */
    public <T> T await(Consumer<Completion<T>> call) {
        List<T> results = new ArrayList<>();
        call.accept(Completion.of(results::add, Assertions::fail));
        return first(results);
    }

    /** A read that must succeed. */
    public Optional<byte[]> read(Table table, byte[] key) {
        return await(done -> table.read(Token.of(key), key, done));
    }

    /** Appends a record, which must not fail, and runs until no task waits. */
    public void write(Table table, byte[] key, byte[] record) {
        table.append(Token.of(key), key, record, succeeding());
        settle();
    }

    /** Lets an engine finish its writes and its log, so that its files can be closed. */
    public void drain(LsmEngine engine) {
        engine.refuseWrites();
        settle();
        engine.finishLog();
        settle();
    }

    /** What the wall clock shows; any thread. */
    public long wallMillis() {
        return wallMillis;
    }

    /** Sets the wall clock. */
    public void setWallMillis(long millis) {
        wallMillis = millis;
    }

    /** Ends the process: nothing that waits is ever run. */
    public void crash() {
        queues.forEach(Deque::clear);
        timers.clear();
    }

    /** Ends the process by a power cut of its disk, and turns the power on again. */
    public void cutPower(SimulatedFiles disk) {
        crash();
        disk.cutPower();
        disk.powerOn();
    }

    /** Number of timers that run. */
    public int timers() {
        return timers.size();
    }

    /** Lets all timers run out. */
    public void ring() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        loop.addAll(due);
    }

    @Override
    public boolean tryExecute(Runnable task) {
        return loop.add(task);
    }

    @Override
    public void execute(Runnable task) {
        loop.add(task);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        if (delayNanos != NEVER) {
            timers.add(task);
        }
        return () -> timers.remove(task);
    }

    @Override
    public Cancellable addPollable(Pollable pollable) {
        throw new UnsupportedOperationException("storage polls nothing");
    }

    @Override
    public boolean onLoop() {
        return true;
    }

    private <T> T first(List<T> answers) {
        while (answers.isEmpty()) {
            if (!step()) {
                throw new AssertionError("a call never ended");
            }
        }
        return answers.get(0);
    }

    private Deque<Runnable> queue() {
        Deque<Runnable> queue = new ArrayDeque<>();
        queues.add(queue);
        return queue;
    }

    private Executor thread() {
        return queue()::add;
    }
}
