package io.annulus.replication.node.client;

import io.annulus.internal.task.QueuedCall;
import io.annulus.internal.task.Waits;
import io.annulus.spi.health.Callbacks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * A stage handed to a consumer: completed on the store's executor, and its asynchronous dependants run there too, never in the
 * common pool and never on the event loop. Any thread.
 *
 * <p>When all callback threads of the consumer are blocked, a thread that waits in {@code join} or {@code get} completes the stage
 * itself. So a waiting caller gets its result, or the error of its deadline, whatever callbacks do.
 *
 * @param <T> what it yields
 */
public final class StoreStage<T> extends CompletableFuture<T> implements QueuedCall {

    private static final long LOOK_NANOS = 100_000_000L;

    private final Callbacks callbacks;

    /** The stage that the store completes: this one, or the one from which it was derived. */
    private final StoreStage<?> source;

    /** Completes this stage; set when the outcome is queued, read by waiting threads. */
    private volatile Runnable delivery;

    /** Written by the caller's thread or the event loop, read by waiting threads. */
    private volatile boolean lacksRoom;

    /** Set with {@link #lacksRoom} by the caller's thread, which alone runs it. */
    private Runnable onRetry = () -> {};

    public StoreStage(Callbacks callbacks) {
        this.callbacks = callbacks;
        this.source = this;
    }

    private StoreStage(StoreStage<?> parent) {
        this.callbacks = parent.callbacks;
        this.source = parent.source;
    }

    @Override
    public boolean lacksRoom() {
        return source.lacksRoom;
    }

    @Override
    public void willRetry() {
        source.onRetry.run();
    }

    /** @param retried runs if the caller does not take the refusal for an answer */
    public void refusedForRoom(Runnable retried) {
        source.onRetry = retried;
        lacksRoom(true);
    }

    public void lacksRoom(boolean isLacking) {
        source.lacksRoom = isLacking;
    }

    @Override
    public Executor defaultExecutor() {
        return callbacks;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new StoreStage<>(this);
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        for (long leftNanos = unit.toNanos(timeout); ; leftNanos -= LOOK_NANOS) {
            try {
                return super.get(Math.min(leftNanos, LOOK_NANOS), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                Runnable queued = source.delivery;
                if (queued != null && callbacks.isStarved()) {
                    queued.run();
                }
                if (leftNanos <= LOOK_NANOS && !isDone()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return get(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("An unbounded wait timed out.", e);
        }
    }

    @Override
    public T join() {
        try {
            return Waits.get(this, Long.MAX_VALUE);
        } catch (ExecutionException | TimeoutException e) {
            // Throws the failure in the form that join promises.
            return getNow(null);
        }
    }

    /** A stage of the result in another form, never made on the event loop; it fails as this one does. */
    public <U> StoreStage<U> mapped(Function<? super T, ? extends U> form) {
        return new StoreStage<U>(this).following(thenApply(form));
    }

    /** Makes this stage end as another does, on the same thread, and returns it. */
    public StoreStage<T> following(CompletionStage<T> steps) {
        steps.whenComplete((result, failure) -> {
            if (failure == null) {
                complete(result);
            } else {
                completeExceptionally(causeOf(failure));
            }
        });
        return this;
    }

    /** What a dependent stage has wrapped, or else the argument, which may be null. */
    public static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    /** For a stage that only callbacks complete: what a waiting thread runs, again and again, while these are starved. */
    public void whileStarved(Runnable check) {
        delivery = check;
    }

    /** Hands over the result, from the event loop. */
    public void deliver(T result) {
        queue(() -> complete(result));
    }

    /** Hands over a failure, from the event loop. */
    public void deliverFailure(Throwable cause) {
        queue(() -> completeExceptionally(cause));
    }

    private void queue(Runnable completion) {
        delivery = completion;
        callbacks.execute(completion);
    }
}
