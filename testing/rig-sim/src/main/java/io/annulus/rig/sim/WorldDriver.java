package io.annulus.rig.sim;

import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.message.Verb;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs a world until something has happened. A wait that exceeds its limit throws an {@link IllegalStateException} with the seed. */
public class WorldDriver {

    static final Duration USUAL_LIMIT = Duration.ofMinutes(2);
    static final Duration USUAL_POLL = Duration.ofMillis(20);
    private static final int IN_FLIGHT = 256;

    public final SimulatedWorld world;
    private final Duration limit;
    private final Duration poll;

    WorldDriver(SimulatedWorld world, Duration limit, Duration poll) {
        this.world = world;
        this.limit = limit;
        this.poll = poll;
    }

    /** Lets time pass. */
    public void seconds(long seconds) {
        world.runFor(Duration.ofSeconds(seconds));
    }

    public double secondsSince(long nanos) {
        return (world.nanos() - nanos) / 1e9;
    }

    /** Runs until a condition holds. Returns false if the time passes first. */
    public boolean within(Duration time, BooleanSupplier condition) {
        if (poll.isZero()) {
            return world.runUntil(condition, time);
        }
        long end = world.nanos() + time.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.nanos() >= end) {
                return false;
            }
            world.runFor(poll);
        }
        return true;
    }

    public void until(BooleanSupplier condition) {
        until("a condition", condition);
    }

    public void until(String what, BooleanSupplier condition) {
        if (!within(limit, condition)) {
            throw timeout(what);
        }
    }

    /** Runs no event after the one that completes the stage. Throws a {@link CompletionException} if the stage fails. */
    public <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        if (!world.runUntil(future::isDone, limit)) {
            throw timeout("a result");
        }
        return future.join();
    }

    /** The cause with which a stage must fail. */
    public Throwable failure(CompletionStage<?> stage) {
        try {
            throw new AssertionError("Expected a failure, but got " + await(stage) + " (seed " + world.seed() + ").");
        } catch (CompletionException e) {
            return e.getCause();
        }
    }

    /** The message with which a stage must fail. */
    public String refusal(CompletionStage<?> stage) {
        return failure(stage).getMessage();
    }

    /** Runs operations that are numbered from 0, {@value #IN_FLIGHT} at a time. Throws if one fails. */
    public void each(long count, LongFunction<CompletionStage<?>> operation) {
        for (long from = 0; from < count; from += IN_FLIGHT) {
            LongStream.range(from, Math.min(count, from + IN_FLIGHT))
                    .mapToObj(operation)
                    .toList()
                    .forEach(this::await);
        }
    }

    /** From now on the network loses these messages, and no others. */
    public void drop(Verb... verbs) {
        List<Verb> lost = List.of(verbs);
        world.network().deliverOnly((from, message) -> !lost.contains(message.verb()));
    }

    public void deliverAll() {
        drop();
    }

    private IllegalStateException timeout(String what) {
        return new IllegalStateException(
                "Timed out after " + limit + " waiting for " + what + " (seed " + world.seed() + ").");
    }
}
