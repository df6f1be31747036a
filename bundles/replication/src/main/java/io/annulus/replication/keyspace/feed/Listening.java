package io.annulus.replication.keyspace.feed;

import io.annulus.api.LimitExceededException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.admin.Problem;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The life of a subscription. The methods of {@link Subscription} may be called by any thread; all else belongs to the event loop, unless it says otherwise. */
abstract class Listening extends InFlightOperation implements Subscription {
    /** The pause after a failure. */
    static final int RETRY_MILLIS = 500;

    private static final long STALLED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Listening.class));

    final NodeContext node;
    final Subscriber subscriber;
    private final StoreStage<Void> ended;
    private final AtomicBoolean isOver = new AtomicBoolean();
    private boolean isFailing;
    private Cancellable truncation = () -> {};

    /** Removes the problem that is reported while reads fail. Any thread may run it. */
    private volatile Cancellable problem = () -> {};

    Listening(Subscriber subscriber) {
        this.node = subscriber.caller().node();
        this.subscriber = subscriber;
        this.ended = new StoreStage<>(subscriber.caller().access().callbacks());
    }

    /** Takes the next step. */
    abstract void goOn(KeyspaceState keyspace);

    /**
     * Begins on the event loop. Any thread.
     *
     * @throws AnnulusException if the node has too many subscriptions or does not take tasks
     */
    public final Subscription start() {
        if (!subscriber.places().tryAcquire()) {
            throw new LimitExceededException(
                    "This node already has " + MOST
                            + " watches and feeds. Close some, or follow one change feed instead of watching many keys.",
                    Receipt.none(0));
        }
        if (!node.loop().tryExecuteAdmitted(() -> {
            node.inFlight().begin(this);
            step();
        })) {
            subscriber.places().release();
            throw Failures.notQueued(node.loop(), 0);
        }
        return this;
    }

    @Override
    public final CompletionStage<Void> ended() {
        return ended;
    }

    /** The event loop notices it at the next step. */
    @Override
    public final void close() {
        if (end()) {
            ended.complete(null);
        }
    }

    @Override
    public final void abandon() {
        node.inFlight().ended(this);
        if (end()) {
            ended.deliverFailure(new StoreClosedException(
                    "Keyspace '" + subscriber.keyspace() + "' was closed, or the node is stopping. Subscribe again.",
                    Receipt.none(0)));
        }
    }

    final void step() {
        Optional<KeyspaceState> keyspace = node.keyspaces().find(subscriber.keyspace());
        if (isOver.get()
                || node.isClosed()
                || keyspace.isEmpty() && !node.isEmptying(subscriber.keyspace())
                || subscriber.caller().access().isClosed()) {
            abandon();
        } else if (keyspace.isEmpty()) {
            truncation.cancel();
            truncation = node.after(RETRY_MILLIS, this::step);
        } else {
            truncation.cancel();
            goOn(keyspace.get());
        }
    }

    /** Hands the result of a read to the listener on a thread that no other listener waits for, and then continues on the event loop with the result, if there was one. */
    final <T> void deliver(CompletionStage<T> read, Consumer<T> delivery, Consumer<Optional<T>> next) {
        read.thenApplyAsync(
                        result -> {
                            delivery.accept(result);
                            return result;
                        },
                        subscriber.caller().access().callbacks().apart("listeners"))
                .whenComplete((result, failure) -> node.loop().execute(() -> {
                    if (failure != null && !isFailing && !isOver.get()) {
                        LOG.warn(
                                "A subscription to keyspace '{}' cannot read, and keeps trying: {}",
                                subscriber.keyspace(),
                                failure.getMessage());
                    }
                    if (isFailing != (failure != null)) {
                        report(Optional.ofNullable(failure));
                    }
                    isFailing = failure != null;
                    next.accept(Optional.ofNullable(result));
                }));
    }

    final boolean isOver() {
        return isOver.get();
    }

    /** Whether its last read failed. */
    final boolean isFailing() {
        return isFailing;
    }

    /** A short outage is no problem yet. The stalls of one keyspace have the same text, so they are shown once. */
    private void report(Optional<Throwable> failure) {
        problem.cancel();
        if (failure.isPresent()) {
            long sinceNanos = node.now();
            Problem stalled = Problem.degraded(
                    "subscriptions",
                    "A watch or change feed of keyspace '" + subscriber.keyspace()
                            + "' has not been able to read for more than a minute, so its listener gets no changes. The log has the cause. Start the owners that are down, and check kv:repair --doubts.");
            problem = node.runtime()
                    .problems()
                    .add(() -> node.now() - sinceNanos > STALLED_NANOS ? List.of(stalled) : List.of());
        }
        if (isOver.get()) {
            problem.cancel();
        }
    }

    /** Calls the listener, on a callback thread. */
    final void tell(Consumer<KeyListener> call) {
        try {
            call(call);
        } catch (RuntimeException e) {
            LOG.error("A listener of keyspace '{}' failed. It will get later changes.", subscriber.keyspace(), e);
        }
    }

    /** As {@link #tell}, but it throws what the listener throws. */
    final void call(Consumer<KeyListener> call) {
        if (!isOver.get() && !subscriber.caller().access().isClosed()) {
            ClassLoaders.runAs(subscriber.listener(), () -> call.accept(subscriber.listener()));
        }
    }

    /** Few programs look at {@link #ended}, so the failure is also a problem of the node until the subscription is closed. */
    final void fail(String message, Throwable cause) {
        LOG.error("{}", message, cause);
        List<Problem> failed = List.of(Problem.degraded("subscriptions", message));
        problem.cancel();
        problem = node.runtime().problems().add(() -> failed);
        if (isOver.get()) {
            problem.cancel();
        }
        ended.deliverFailure(new IllegalStateException(message, cause));
    }

    private boolean end() {
        boolean isFirst = !isOver.getAndSet(true);
        if (isFirst) {
            subscriber.places().release();
            problem.cancel();
        }
        return isFirst;
    }
}
