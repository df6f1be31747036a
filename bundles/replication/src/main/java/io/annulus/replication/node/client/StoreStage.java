package io.annulus.replication.node.client;

import io.annulus.internal.task.QueuedCall;
import io.annulus.internal.task.Waits;
import io.annulus.spi.health.Callbacks;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A stage handed to a consumer: completed on the store's executor, and its asynchronous dependants run there too, never in the
 * common pool and never on the event loop. Any thread.
 *
 * <p>When all callback threads of the consumer are blocked, a thread that waits in {@code join} or {@code get} completes the stage
 * itself. So a waiting caller gets its result, or the error of its deadline, whatever callbacks do. On a quiet node, a thread in {@code join}
 * does so too if nothing else is chained to the stage, which saves the wake-up of a callback thread.
 *
 * @param <T> what it yields
 */
public final class StoreStage<T> extends CompletableFuture<T> implements QueuedCall {

    private static final long LOOK_NANOS = 100_000_000L;
    private static final long MOST_LOOK_NANOS = 5_000_000_000L;

    /** So many waiting threads may look at the full rate. */
    private static final int FEW_WAITERS = 32;

    /** The threads in this JVM that wait for a stage and have looked at its callbacks before. */
    private static final AtomicInteger SLOW_WAITERS = new AtomicInteger();

    private static final VarHandle WAITER = waiterHandle();

    private final Callbacks callbacks;

    /** The stage that the store completes: this one, or the one from which it was derived. */
    private final StoreStage<?> source;

    /** The number of stages from the source to this one. */
    private final int depth;

    /** In a source, the number of stages that were derived from it. Threads that chain at the same time may lose a count. */
    private volatile int derived;

    /** In a source, a thread in {@link #join} that offers to run the {@link #delivery}. Whoever else removes it has accepted the offer. */
    private volatile Thread waiter;

    /** Completes this stage; set when the outcome is queued, read by waiting threads. */
    private volatile Runnable delivery;

    /** Set by the caller's thread before the call returns. */
    private volatile BooleanSupplier isHeldUp = () -> false;

    private volatile boolean lacksRoom;

    /** Set with {@link #lacksRoom} by the caller's thread, which alone runs it. */
    private Runnable onRetry = () -> {};

    public StoreStage(Callbacks callbacks) {
        this.callbacks = callbacks;
        this.source = this;
        this.depth = 0;
    }

    private StoreStage(StoreStage<?> parent) {
        this.callbacks = parent.callbacks;
        this.source = parent.source;
        this.depth = parent.depth + 1;
        source.derived++;
    }

    private static VarHandle waiterHandle() {
        try {
            return MethodHandles.lookup().findVarHandle(StoreStage.class, "waiter", Thread.class);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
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
        source.lacksRoom = true;
    }

    @Override
    public boolean isHeldUp() {
        return source.isHeldUp.getAsBoolean();
    }

    /** @param test called by waiting threads */
    public void heldUpIf(BooleanSupplier test) {
        source.isHeldUp = test;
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
        long leftNanos = unit.toNanos(timeout);
        boolean isSlow = false;
        try {
            while (true) {
                long lookNanos = Math.min(leftNanos, lookNanos());
                leftNanos -= lookNanos;
                try {
                    return super.get(lookNanos, TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (!isSlow) {
                        isSlow = true;
                        SLOW_WAITERS.incrementAndGet();
                    }
                    deliverIfStarved();
                    if (leftNanos == 0 && !isDone()) {
                        throw e;
                    }
                }
            }
        } finally {
            if (isSlow) {
                SLOW_WAITERS.decrementAndGet();
            }
        }
    }

    private void deliverIfStarved() {
        Runnable queued = source.delivery;
        if (queued != null && callbacks.isStarved()) {
            queued.run();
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
        if (!isDone() && source.derived == depth) {
            offerToDeliver();
        }
        try {
            return Waits.get(this, Long.MAX_VALUE);
        } catch (ExecutionException | TimeoutException e) {
            // Throws the failure in the form that join promises.
            return getNow(null);
        }
    }

    /** Waiting threads wake up to see whether the callbacks are starved. At a fixed rate, thousands of them would keep the event loop from its core. */
    private static long lookNanos() {
        return Math.min(MOST_LOOK_NANOS, LOOK_NANOS * (1 + SLOW_WAITERS.get() / FEW_WAITERS));
    }

    /** The offer holds for one look, because a slower call gains nothing by it. The stage may be incomplete afterwards. */
    private void offerToDeliver() {
        Thread self = Thread.currentThread();
        if (!WAITER.compareAndSet(source, null, self)) {
            return;
        }
        whenComplete((result, failure) -> LockSupport.unpark(source.waiter));
        if (source.delivery == null && !isDone()) {
            LockSupport.parkNanos(this, LOOK_NANOS);
        }
        if (!WAITER.compareAndSet(source, self, null)) {
            // Any other callback may block. One of allOf or thenCombine derives no stage from this one.
            boolean isAlone =
                    source.derived == depth + 1 && source.getNumberOfDependents() <= 1 && getNumberOfDependents() <= 1;
            Executor runner = isAlone ? Runnable::run : callbacks;
            runner.execute(source.delivery);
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

    /** As {@link #deliver}, but to a thread in {@link #join} if there is one. That costs the event loop a wake-up for this result alone. */
    public void deliverToWaiter(T result) {
        Runnable completion = () -> complete(result);
        delivery = completion;
        if (WAITER.getAndSet(this, null) instanceof Thread waiting) {
            LockSupport.unpark(waiting);
        } else {
            callbacks.execute(completion);
        }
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
