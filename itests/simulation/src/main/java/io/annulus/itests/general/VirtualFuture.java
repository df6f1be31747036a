package io.annulus.itests.general;

import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** A future on which a {@link Coroutine} blocks in virtual time. */
final class VirtualFuture<T> extends CompletableFuture<T> {

    private final SimulatedWorld world;

    private VirtualFuture(SimulatedWorld world) {
        this.world = world;
    }

    static <S, T> VirtualFuture<T> of(SimulatedWorld world, CompletionStage<S> source, Function<S, T> convert) {
        VirtualFuture<T> copy = new VirtualFuture<>(world);
        source.whenComplete((result, failure) -> {
            if (failure == null) {
                copy.complete(convert.apply(result));
            } else {
                copy.completeExceptionally(failure);
            }
        });
        copy.whenComplete((result, failure) -> {
            if (copy.isCancelled()) {
                source.toCompletableFuture().cancel(false);
            }
        });
        return copy;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new VirtualFuture<>(world);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        world.after(Duration.ofNanos(unit.toNanos(timeout)), () -> complete(value));
        return this;
    }

    @Override
    public T join() {
        return Coroutine.await(this).join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        return Coroutine.await(this).get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!awaitDone(unit.toMillis(timeout))) {
            throw new TimeoutException();
        }
        return get();
    }

    boolean awaitDone(long millis) {
        return isDone()
                || handle((result, failure) -> true)
                        .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                        .join();
    }
}
