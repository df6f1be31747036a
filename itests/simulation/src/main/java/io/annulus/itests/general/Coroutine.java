package io.annulus.itests.general;

import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Runs blocking code of the product in virtual time. It has a thread of its own, but either that or the world's thread runs, never both, so a seed
 * repeats exactly.
 */
final class Coroutine extends Thread {
    private static final Duration LOOK = Duration.ofMillis(200);

    private final SimulatedWorld world;
    private final BooleanSupplier lives;
    private final Runnable task;
    private final Semaphore ownTurn = new Semaphore(0);
    private final Semaphore worldsTurn = new Semaphore(0);
    private Optional<Throwable> failure = Optional.empty();
    private boolean isKilled;
    private boolean hasEnded;

    private Coroutine(SimulatedWorld world, BooleanSupplier lives, Runnable task) {
        super("simulated");
        this.world = world;
        this.lives = lives;
        this.task = task;
    }

    /** @param lives false once its process is gone */
    static Coroutine begin(SimulatedWorld world, BooleanSupplier lives, Runnable task) {
        Coroutine coroutine = new Coroutine(world, lives, task);
        coroutine.setDaemon(true);
        coroutine.start();
        world.after(Duration.ZERO, coroutine::look);
        return coroutine;
    }

    /** Lets the world run until a stage is complete. */
    static <T> CompletableFuture<T> await(CompletionStage<T> stage) {
        Coroutine self = (Coroutine) currentThread();
        CompletableFuture<T> result = new CompletableFuture<>();
        stage.whenComplete((value, thrown) -> {
            if (thrown == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(thrown);
            }
            self.world.after(Duration.ZERO, self::proceed);
        });
        while (!result.isDone()) {
            self.worldsTurn.release();
            self.awaitTurn();
        }
        return result;
    }

    static void pause(Duration time) {
        CompletableFuture<Duration> over = new CompletableFuture<>();
        ((Coroutine) currentThread()).world.after(time, () -> over.complete(time));
        await(over);
    }

    @Override
    public void run() {
        try {
            awaitTurn();
            task.run();
        } catch (RuntimeException | Error e) {
            failure = Optional.of(e).filter(any -> !(e instanceof ExportAttempt.Killed));
        } finally {
            hasEnded = true;
            worldsTurn.release();
        }
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void kill() {
        isKilled = true;
        proceed();
    }

    private void awaitTurn() {
        ownTurn.acquireUninterruptibly();
        if (isKilled || !lives.getAsBoolean()) {
            throw new ExportAttempt.Killed();
        }
    }

    private void look() {
        if (!hasEnded) {
            world.after(LOOK, this::look);
            proceed();
        }
    }

    private void proceed() {
        if (!hasEnded) {
            ownTurn.release();
            worldsTurn.acquireUninterruptibly();
            if (failure.isPresent()) {
                throw new IllegalStateException("Blocking code failed with " + failure.get(), failure.get());
            }
        }
    }
}
