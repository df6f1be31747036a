package io.annulus.replication.consensus.lease;

import io.annulus.api.Singleton;
import io.annulus.internal.task.Waits;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.loop.MachineState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a singleton, from the grant of its lease to its stop. The lease is renewed throughout, however long the singleton's calls take. Only
 * {@link #begin} and {@link #runs} run on the event loop, which never waits for a monitor.
 */
final class SingletonTerm {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(SingletonTerm.class));

    /** How long a resignation waits for a running start before it calls the stop. */
    private static final long START_MILLIS = 1_000;

    private enum State implements MachineState<State> {
        /** The singleton has not been called. */
        GRANTED,
        /** Its start has not returned. */
        STARTING,
        /** It needs a stop. */
        RUNNING,
        /** It is not called again. */
        OVER;

        @Override
        public boolean mayBecome(State next) {
            return next == OVER || next.ordinal() == ordinal() + 1;
        }
    }

    private final HeldLease lease;
    private final Singleton singleton;
    private final long grantedNanos;

    /** Held during the singleton's start. The term's own monitor is held during its stop. */
    private final Object starting = new Object();

    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Only a holder of {@link #starting} ends the second state, and only a holder of the term's monitor the others. */
    private volatile State state = State.GRANTED;

    /** Guarded by the term's monitor. */
    private boolean wasStoppedDuringStart;

    SingletonTerm(HeldLease lease, Singleton singleton) {
        this.lease = lease;
        this.singleton = singleton;
        this.grantedNanos = lease.key().node().now();
    }

    /** The result completes when the singleton has stopped and its lease is lost or being released. */
    CompletionStage<Void> begin() {
        Callbacks threads = lease.key().notices();
        Cancellable alarm = threads.alarm(lease::leftNanos, lease::reportLoss);
        lease.keepAlive();
        lease.onHandOver(this::resign);
        lease.lost().thenRun(this::lose);
        threads.execute(this::start);
        return ended.thenRun(alarm::cancel);
    }

    /** Whether the singleton has started, or has been starting for the given time. */
    boolean runs(long leastStartNanos) {
        return lease.isValid() && (state == State.RUNNING || state == State.STARTING && ageNanos() >= leastStartNanos);
    }

    private long ageNanos() {
        return lease.key().node().now() - grantedNanos;
    }

    /**
     * Stops the singleton, and then releases the lease. A start that does not return soon may be waiting for the stop, so it gets one meanwhile. Its
     * lease is kept until it has returned, because its work may still run.
     */
    CompletionStage<Boolean> resign() {
        if (Thread.holdsLock(starting)) {
            // Called by the start itself, which must not wait for its own end.
            started.thenRun(this::release);
            return CompletableFuture.completedFuture(false);
        }
        if (preventStart() || returnsSoon()) {
            return release();
        }
        stopDuringStart();
        return started.thenCompose(any -> release());
    }

    /** Returns false if the start is running. */
    private synchronized boolean preventStart() {
        if (state == State.GRANTED) {
            state = state.to(State.OVER);
        }
        return state != State.STARTING;
    }

    private boolean returnsSoon() {
        try {
            Waits.get(started, START_MILLIS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.info(
                    "Singleton '{}' is stopped while its start is still running.",
                    lease.key().name());
            return false;
        }
    }

    private CompletionStage<Boolean> release() {
        stop();
        CompletionStage<Boolean> released = lease.release();
        ended.complete(null);
        return released;
    }

    private void start() {
        synchronized (starting) {
            try {
                if (mayStart()) {
                    singleton.start(lease.token());
                    state = state.to(State.RUNNING);
                }
            } catch (Exception | Error e) {
                LOG.error(
                        "Singleton '{}' failed to start. Its lease expires, and then any node may try again.",
                        lease.key().name(),
                        e);
                state = state.to(State.OVER);
                lease.letExpire();
                reportFailure(e.toString());
            }
        }
        started.complete(null);
    }

    private void reportFailure(String cause) {
        LeaseKey key = lease.key();
        key.node().loop().execute(() -> key.watch().ifPresent(watch -> watch.startFailed(cause, ageNanos())));
    }

    private synchronized boolean mayStart() {
        state = state.to(state == State.GRANTED && lease.isValid() ? State.STARTING : State.OVER);
        return state == State.STARTING;
    }

    /** Another node will not wait for a start that is still running. */
    private void lose() {
        stopDuringStart();
        started.thenRun(() -> {
            stop();
            ended.complete(null);
        });
    }

    /** That start may yet begin the work, so a second stop follows it. */
    private synchronized void stopDuringStart() {
        if (state == State.STARTING && !wasStoppedDuringStart) {
            wasStoppedDuringStart = true;
            callStop();
        }
    }

    private synchronized void stop() {
        if (state == State.RUNNING) {
            state = state.to(State.OVER);
            callStop();
        }
    }

    private void callStop() {
        try {
            singleton.stop();
        } catch (Exception | Error e) {
            LOG.error(
                    "Singleton '{}' failed to stop. Another node may start it all the same.",
                    lease.key().name(),
                    e);
        }
    }
}
