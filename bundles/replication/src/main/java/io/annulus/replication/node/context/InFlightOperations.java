package io.annulus.replication.node.context;

import io.annulus.api.cluster.NodeId;
import io.annulus.replication.node.load.ReplyMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The operations in flight on this node, in the order of registration. The list is intrusive, so adding one neither allocates nor hashes.
 * Owned by the event loop.
 */
public final class InFlightOperations {

    /** How often an operation looks whether its keyspace is served. */
    public static final int HELD_MILLIS = 20;

    private final InFlightOperation head = new InFlightOperation() {
        @Override
        public void abandon() {
            throw new IllegalStateException("The list head is not an operation.");
        }
    };

    private final NodeContext node;
    private final ReplyMemory replies;

    InFlightOperations(NodeContext node, ReplyMemory replies) {
        this.node = node;
        this.replies = replies;
        head.previous = head;
        head.following = head;
    }

    /** Registers an operation, unless it is registered already. */
    public void begin(InFlightOperation operation) {
        if (operation.following == null) {
            operation.previous = head.previous;
            operation.following = head;
            head.previous.following = operation;
            head.previous = operation;
        }
    }

    /** Registers an operation, and runs a task unless it is unregistered in time. */
    public void begin(InFlightOperation operation, long millis, Runnable due) {
        begin(operation);
        operation.timer = node.after(millis, due);
    }

    /** Runs {@code due} after a time, or {@code abandoned} if the node closes first; neither once the result is unregistered. */
    public InFlightOperation delay(long millis, Runnable due, Runnable abandoned) {
        InFlightOperation wait = new InFlightOperation() {
            @Override
            public void abandon() {
                if (ended(this)) {
                    abandoned.run();
                }
            }
        };
        begin(wait, millis, () -> {
            ended(wait);
            due.run();
        });
        return wait;
    }

    /** Unregisters an operation and cancels its timer. Returns false if it was not registered. */
    public boolean ended(InFlightOperation operation) {
        operation.timer.cancel();
        releaseReplies(operation);
        if (operation.following == null) {
            return false;
        }
        operation.previous.following = operation.following;
        operation.following.previous = operation.previous;
        operation.previous = null;
        operation.following = null;
        return true;
    }

    /** Runs an operation again in a moment, if its keyspace is not served yet but will be, and there is time left. Returns whether it will. */
    public boolean awaitsKeyspace(String keyspace, long leftNanos, Runnable operation) {
        boolean waits = mayAwaitKeyspace(keyspace, leftNanos);
        if (waits) {
            delay(HELD_MILLIS, operation, operation);
        }
        return waits;
    }

    /** Whether a keyspace that is not served yet will be, and there is time left to wait. */
    public boolean mayAwaitKeyspace(String keyspace, long leftNanos) {
        return leftNanos > TimeUnit.MILLISECONDS.toNanos(2 * HELD_MILLIS)
                && !node.isClosed()
                && (node.keyspaces().heldBecause(keyspace).isPresent() || node.isEmptying(keyspace));
    }

    /** The number of registered operations. */
    public int count() {
        return snapshot().size();
    }

    /** Notifies all operations of a new ring. */
    public void ringChanged() {
        snapshot().forEach(InFlightOperation::ringChanged);
    }

    /** Notifies all operations that a node has restarted. */
    public void resendTo(NodeId restarted) {
        snapshot().forEach(operation -> operation.resendTo(restarted));
    }

    /** Notifies all operations that a node is marked down, or has returned. */
    public void reachabilityChanged() {
        snapshot().forEach(InFlightOperation::reachabilityChanged);
    }

    void abandonAll() {
        snapshot().forEach(InFlightOperation::abandon);
    }

    /** Whether an operation may keep a record of a reply. If so, it is charged until it ends or {@link #releaseReplies} is called. */
    public boolean mayKeep(InFlightOperation operation, int recordBytes) {
        if (!replies.hasRoom(operation.replyBytes, recordBytes)) {
            return false;
        }
        operation.replyBytes = replies.take(operation.replyBytes, recordBytes);
        return true;
    }

    public void releaseReplies(InFlightOperation operation) {
        replies.release(operation.replyBytes);
        operation.replyBytes = 0;
    }

    /** A copy, because operations begin and end while they are notified. */
    private List<InFlightOperation> snapshot() {
        List<InFlightOperation> all = new ArrayList<>();
        for (InFlightOperation each = head.following; each != head; each = each.following) {
            all.add(each);
        }
        return all;
    }
}
