package io.annulus.api.lock;

import io.annulus.api.AnnulusException;
import io.annulus.api.Lease;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.internal.task.QueuedCall;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock across the cluster. It is reentrant and bound to a thread, and its lease is renewed until the last unlock. Threads of one process
 * get it in order, and nodes in no order.
 *
 * <p>A paused or isolated holder loses the lock, so the guarded resource must refuse every {@linkplain #token token} that is lower than one it
 * has seen. Locking a lost lock again throws {@link LockLostException} and adds no hold. Without a majority, calls throw an {@link
 * AnnulusException} within the keyspace's timeout, and the thread does not hold the lock.
 */
public final class FencedLock implements Lock {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A shorter silence does not show that a majority is missing. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Locks locks;
    private final String name;

    FencedLock(Locks locks, String name) {
        this.locks = locks;
        this.name = name;
    }

    @Override
    public void lock() {
        acquireUninterruptibly(Long.MAX_VALUE);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquire(Long.MAX_VALUE);
    }

    /** Asks the cluster once. */
    @Override
    public boolean tryLock() {
        return acquireUninterruptibly(0);
    }

    /** The first request to the cluster may take a second even if the time is shorter. A time of 0 asks once, like {@link #tryLock()}. */
    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return acquire(Math.max(0, unit.toNanos(time)));
    }

    /**
     * Ends one hold of this thread, even if it throws.
     *
     * @throws LockLostException if the lock was lost
     * @throws IllegalMonitorStateException if this thread has not locked it
     * @throws AnnulusException if no majority confirmed the release; the lease then expires
     */
    @Override
    public void unlock() {
        Gate gate = heldGate();
        try {
            if (gate.threads.getHoldCount() == 1) {
                gate.grant.release(locks.timeoutMillis());
            } else {
                gate.grant.token();
            }
        } finally {
            gate.threads.unlock();
            locks.leave(name);
        }
    }

    /**
     * The fencing token, which is greater than that of every earlier holder. Reentrant holds share it.
     *
     * @throws LockLostException if the lock was lost
     * @throws IllegalMonitorStateException if this thread has not locked it
     */
    public long token() {
        return heldGate().grant.token();
    }

    /** Whether this thread has the lock and has not lost it. */
    public boolean isHeldByCurrentThread() {
        return locks.heldGate(name).filter(gate -> gate.grant.isValid()).isPresent();
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A FencedLock has no conditions. Watch a key instead.");
    }

    private Gate heldGate() {
        return locks.heldGate(name)
                .orElseThrow(() -> new IllegalMonitorStateException(
                        "Thread '" + Thread.currentThread().getName() + "' does not hold lock '" + name + "'."));
    }

    private boolean acquireUninterruptibly(long waitNanos) {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return acquire(waitNanos);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean acquire(long waitNanos) throws InterruptedException {
        long endNanos = System.nanoTime() + waitNanos;
        Gate gate = locks.enter(name);
        AnnulusException earlier = gate.failure;
        boolean isFirst = false;
        boolean isHeld = false;
        try {
            isFirst = gate.threads.tryLock(waitNanos, TimeUnit.NANOSECONDS);
            if (isFirst && gate.threads.getHoldCount() > 1) {
                gate.grant.token();
                isHeld = true;
            } else if (gate.failure != earlier) {
                // Otherwise the timeouts of all waiting threads would add up.
                throw new UnavailableException(
                        "Lock '" + name
                                + "' was not acquired, because the request of the thread before this one failed: "
                                + gate.failure.getMessage(),
                        gate.failure.receipt());
            } else if (isFirst) {
                isHeld = askCluster(gate, endNanos, waitNanos);
            }
            return isHeld;
        } finally {
            if (isFirst && !isHeld) {
                gate.threads.unlock();
            }
            if (!isHeld) {
                locks.leave(name);
            }
        }
    }

    private boolean askCluster(Gate gate, long endNanos, long waitNanos) throws InterruptedException {
        try {
            Optional<Lease> lease = poll(endNanos, waitNanos == 0 ? Long.MAX_VALUE : SILENCE_NANOS);
            lease.ifPresent(granted -> gate.grant = new Grant(name, granted, locks.duration()));
            return lease.isPresent();
        } catch (AnnulusException e) {
            // A call that only ran out of its own time says nothing about those that have more.
            if (waitNanos == 0 || endNanos - System.nanoTime() > 0) {
                gate.failure = e;
            }
            throw e;
        }
    }

    /** Single tries, because a waiting acquisition looks only once a second, and hides failures until its wait is over. */
    private Optional<Lease> poll(long endNanos, long firstTryNanos) throws InterruptedException {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(locks.timeoutMillis());
        long leftNanos = Math.max(firstTryNanos, endNanos - System.nanoTime());
        for (long pauseNanos = FIRST_PAUSE_NANOS;
                leftNanos > 0;
                pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS)) {
            CompletableFuture<Optional<Lease>> asked = locks.tryAcquire(name);
            try {
                Optional<Lease> lease = Answers.ofAcquisition(asked, Math.min(leftNanos, timeoutNanos));
                if (lease.filter(Lease::isValid).isPresent()) {
                    return lease;
                }
                lease.ifPresent(Lease::release);
            } catch (TimeoutException e) {
                if (leftNanos >= Math.min(SILENCE_NANOS, timeoutNanos)) {
                    throw asked instanceof QueuedCall call && call.isHeldUp()
                            ? busy()
                            : silence(Math.min(leftNanos, timeoutNanos));
                }
                break;
            }
            leftNanos = endNanos - System.nanoTime();
            if (leftNanos > 0) {
                Answers.pause(asked, Math.min(pauseNanos, leftNanos));
                leftNanos = endNanos - System.nanoTime();
            }
        }
        return Optional.empty();
    }

    private OverloadedException busy() {
        return new OverloadedException(
                "Lock '" + name
                        + "' was not acquired in time, because this node is too busy, for example with other locks. Retry later.",
                Receipt.none(0));
    }

    private UnavailableException silence(long nanos) {
        return new UnavailableException(
                "Lock '" + name
                        + "' was not acquired, because no majority of its owners and of the ring's voters answered within "
                        + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms. Start the other nodes, or fix the network.",
                Receipt.none(0));
    }
}
