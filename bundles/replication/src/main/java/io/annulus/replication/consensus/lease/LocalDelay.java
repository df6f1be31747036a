package io.annulus.replication.consensus.lease;

import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.runtime.Cancellable;
import java.util.concurrent.TimeUnit;

/** The time that a call has lost on this node, in queues and to a late event loop. Owned by the event loop, unless a method says otherwise. */
final class LocalDelay {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The time lost before the last tick, and when the next is due. */
    private record Account(long lostNanos, long dueNanos) {
        long lostUntil(long nowNanos) {
            return lostNanos + Math.max(0, nowNanos - dueNanos);
        }
    }

    private final NodeContext node;
    private final long calledNanos;
    private Cancellable timer = () -> {};

    /** Written by the event loop, read by any thread. */
    private volatile Account account;

    /** Begins at the call. Any thread. */
    LocalDelay(NodeContext node) {
        this.node = node;
        this.calledNanos = node.now();
        this.account = new Account(0, calledNanos);
    }

    /** The call has started. From now on, only the lateness of timers counts. */
    void started() {
        countAgainIn(TICK_NANOS);
        timer = node.loop().schedule(TICK_NANOS, this::started);
    }

    /** The call waits by choice, so nothing counts any more. */
    void rests() {
        countAgainIn(Long.MAX_VALUE / 2);
    }

    /** The result is on its way to the caller, which is this node's business again. */
    void ended() {
        countAgainIn(0);
    }

    private void countAgainIn(long nanos) {
        timer.cancel();
        long now = node.now();
        account = new Account(account.lostUntil(now), now + nanos);
    }

    /** Whether it is more than half of the time since the call. Any thread. */
    boolean dominates() {
        long now = node.now();
        return account.lostUntil(now) > (now - calledNanos) / 2;
    }
}
