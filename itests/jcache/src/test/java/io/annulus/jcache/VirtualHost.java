package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs blocking callers on the time of a simulated world. Only one thread runs at a time, so a seed always takes the same course. */
final class VirtualHost implements Host {
    private final SimulatedWorld world;
    private final Random ids;
    private final Semaphore worldRuns = new Semaphore(0);
    private final Thread driver = Thread.currentThread();
    private long skippedMillis;
    private long wrongMillis;

    VirtualHost(SimulatedWorld world) {
        this.world = world;
        this.ids = new Random(world.seed());
    }

    @Override
    public long millis() {
        return SimulatedWorld.START_WALL_MILLIS + uptimeMillis() + wrongMillis;
    }

    @Override
    public long uptimeMillis() {
        return world.nanos() / 1_000_000 + skippedMillis;
    }

    @Override
    public long newId() {
        return ids.nextLong() | 1;
    }

    @Override
    public boolean await(CompletableFuture<?> signal, long millis) {
        if (Thread.currentThread() == driver) {
            return world.runUntil(signal::isDone, Duration.ofMillis(millis));
        }
        if (!signal.isDone()) {
            Semaphore runs = new Semaphore(0);
            AtomicBoolean isWoken = new AtomicBoolean();
            Runnable wake = () -> {
                if (!isWoken.getAndSet(true)) {
                    handOver(runs::release);
                }
            };
            signal.whenComplete((result, failure) -> schedule(0, wake));
            schedule(millis, wake);
            worldRuns.release();
            runs.acquireUninterruptibly();
        }
        return signal.isDone();
    }

    @Override
    public Future<?> schedule(long delayMillis, Runnable task) {
        CompletableFuture<?> handle = new CompletableFuture<>();
        world.after(Duration.ofMillis(delayMillis), () -> {
            if (!handle.isCancelled()) {
                task.run();
            }
        });
        return handle;
    }

    void pass(long millis) {
        await(new CompletableFuture<>(), millis);
    }

    /** Moves the caches' clock without the cost of simulating the time. */
    void skip(long millis) {
        skippedMillis += millis;
    }

    /** A node's time as the caches see it. */
    Instant withSkips(Instant time) {
        return time.plusMillis(skippedMillis);
    }

    void setClockWrongBy(long millis) {
        wrongMillis = millis;
    }

    /** Starts a caller on a thread of its own. */
    CompletableFuture<Void> start(Runnable caller) {
        return joinable(CompletableFuture.runAsync(caller, task -> {
            Thread thread = new Thread(() -> {
                task.run();
                worldRuns.release();
            });
            thread.setDaemon(true);
            schedule(0, () -> handOver(thread::start));
        }));
    }

    /** A copy whose {@code join} waits in virtual time. */
    <T> CompletableFuture<T> joinable(CompletionStage<T> stage) {
        CompletableFuture<T> copy = new CompletableFuture<>() {
            @Override
            public T join() {
                assertTrue(await(this, 3_600_000), "no end within an hour");
                return super.join();
            }
        };
        stage.whenComplete((result, failure) -> {
            if (failure == null) {
                copy.complete(result);
            } else {
                copy.completeExceptionally(failure);
            }
        });
        return copy;
    }

    private void handOver(Runnable resume) {
        resume.run();
        worldRuns.acquireUninterruptibly();
    }
}
