package io.annulus.replication.node.context;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.runtime.Cancellable;

/** An operation that waits for replies or timers, registered with {@link InFlightOperations#begin}. Owned by the event loop. */
public abstract class InFlightOperation {

    /** Links of {@link InFlightOperations}; null while the operation is not registered. */
    InFlightOperation previous;

    InFlightOperation following;

    /** Cancelled when the operation is unregistered. */
    Cancellable timer = () -> {};

    /** What it is charged for the records of replies; see {@link InFlightOperations#mayKeep}. */
    int replyBytes;

    /** Ends the operation, completes its caller and cancels its requests and timers. Does nothing once it has ended. */
    public abstract void abandon();

    /** Continues under a new ring if the change affects the operation. Does nothing once it has ended. */
    public void ringChanged() {}

    /** Repeats the unanswered requests to a node that has restarted, if a caller still waits. */
    public void resendTo(NodeId restarted) {}

    /** Turns to other nodes if it waits for one that is now marked down, or has skipped one that has returned. */
    public void reachabilityChanged() {}

    /** Whether it is registered. */
    protected final boolean isUnderway() {
        return following != null;
    }
}
