package io.annulus.rig.process;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Waits for threads and processes that run on the real clock. Any thread. */
public final class Await {

    /** Runs each task on a thread of its own, which does not keep the JVM alive. */
    public static final Executor NEW_THREAD = task -> {
        Thread thread = new Thread(task, "rig-task");
        thread.setDaemon(true);
        thread.start();
    };

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long MAX_POLL_MILLIS = 50;

    /** A condition that is polled. What it throws ends the wait. */
    public interface Condition<E extends Exception> {
        boolean holds() throws E, InterruptedException;
    }

    private Await() {}

    /** Fails unless the condition holds within two minutes. */
    public static <E extends Exception> void until(String what, Condition<E> condition) throws E, InterruptedException {
        until(what, LIMIT, condition);
    }

    public static <E extends Exception> void until(String what, Duration limit, Condition<E> condition)
            throws E, InterruptedException {
        if (!holdsWithin(limit, condition)) {
            throw new IllegalStateException(
                    "Timed out after " + limit.toSeconds() + " s of waiting until " + what + ".");
        }
    }

    public static <E extends Exception> boolean holdsWithin(Duration limit, Condition<E> condition)
            throws E, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        for (long polls = 1; !condition.holds(); polls++) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(Math.min(polls, MAX_POLL_MILLIS));
        }
        return true;
    }

    /** Runs each task after a delay, on the timer's thread. */
    public static Executor after(long millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run);
    }

    /** Lets time pass, as for the length of a fault. Ignores interrupts. */
    public static void millis(long millis) {
        CompletableFuture.runAsync(() -> {}, after(millis)).join();
    }
}
