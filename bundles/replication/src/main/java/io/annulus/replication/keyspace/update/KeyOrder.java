package io.annulus.replication.keyspace.update;

import io.annulus.api.AnnulusException;
import io.annulus.api.OverloadedException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.runtime.Cancellable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts the writes of each key in the order of their calls. An overwrite or an update runs alone, because it depends on what came before.
 * Other writes run together, since their contexts or timestamps order them. Owned by the event loop; admission bounds its size.
 */
public final class KeyOrder {

    /** If no call of a key has started for this long, the waiting ones make room for other keys. */
    private static final int STALLED_MILLIS = 250;

    /** A write that has a place in the order. */
    public abstract static class Call extends InFlightOperation {

        private Runnable leave = () -> {};

        /** Whether it may run beside other such calls. */
        protected abstract boolean isShared();

        /** Takes on the call that waits behind it, if one write can do for both. */
        protected abstract boolean absorb(Call next);

        /** Runs the call and those that it has absorbed, and releases the hold. */
        protected abstract void start(Hold hold);

        /** Fails a call that has had no effect. */
        protected abstract void refuse(AnnulusException cause);

        /** Frees what limits the number of running calls. It may be called again. */
        protected abstract void standAside();

        /** The time for which it can still wait. */
        protected abstract long leftMillis();

        @Override
        public final void abandon() {
            leave.run();
        }
    }

    /** The right of a running call to its key. */
    public final class Hold {
        private final Line line;
        private boolean isReleased;

        private Hold(Line line) {
            this.line = line;
        }

        boolean isReleased() {
            return isReleased;
        }

        /** Whether a put or delete waits for the key, and has at most so much time left. */
        boolean delaysAWrite(long leftMillis) {
            return line.waiting.stream()
                    .anyMatch(call -> !(call instanceof PendingUpdate) && call.leftMillis() <= leftMillis);
        }

        /** Lets the next calls start, and some before all others. It may be called again with further ones. */
        public void release(List<? extends Call> again) {
            Line current = line;
            if (!isReleased) {
                isReleased = true;
                line.running--;
            } else if (again.isEmpty()) {
                return;
            } else {
                current = lines.computeIfAbsent(line.id, Line::new);
            }
            for (int i = again.size() - 1; i >= 0; i--) {
                current.waiting.addFirst(again.get(i));
                await(current, again.get(i));
            }
            drain(current);
        }
    }

    private static final class Line {
        private final RecordKey id;
        private final Deque<Call> waiting = new ArrayDeque<>(0);
        private int running;
        private boolean isShared;
        private boolean isDraining;
        private boolean isStalled;
        private Optional<Cancellable> stall = Optional.empty();

        Line(RecordKey id) {
            this.id = id;
        }

        boolean admits(Call call) {
            return running == 0 || isShared && call.isShared();
        }
    }

    private final NodeContext node;
    private final Map<RecordKey, Line> lines = new HashMap<>();

    public KeyOrder(NodeContext node) {
        this.node = node;
    }

    /** Whether a write of the key runs or waits. */
    public boolean isBusy(KeyspaceState keyspace, byte[] key) {
        return lines.containsKey(new RecordKey(keyspace.name(), key));
    }

    /** Starts a call after the earlier ones of its key, perhaps before this method returns. */
    public void enter(KeyspaceState keyspace, byte[] key, Call call) {
        if (node.isClosed()) {
            call.refuse(refusal());
            return;
        }
        Line line = lines.computeIfAbsent(new RecordKey(keyspace.name(), key), Line::new);
        if (line.waiting.isEmpty() && line.admits(call)) {
            start(line, call);
        } else {
            line.waiting.add(call);
            await(line, call);
        }
    }

    private void await(Line line, Call call) {
        call.leave = () -> {
            if (node.inFlight().ended(call)) {
                line.waiting.remove(call);
                call.refuse(refusal());
                drain(line);
            }
        };
        node.inFlight().begin(call, Math.max(0, call.leftMillis()), call.leave);
        if (line.isStalled) {
            standAside(call);
        } else {
            watch(line);
        }
    }

    private void watch(Line line) {
        if (line.stall.isEmpty() && !line.waiting.isEmpty()) {
            line.stall = Optional.of(node.after(STALLED_MILLIS, () -> {
                line.isStalled = true;
                line.waiting.forEach(KeyOrder::standAside);
            }));
        }
    }

    private static void stopWatching(Line line) {
        line.stall.ifPresent(Cancellable::cancel);
        line.stall = Optional.empty();
        line.isStalled = false;
    }

    /** Shared calls keep their places, because they will all start at once. */
    private static void standAside(Call call) {
        if (!call.isShared()) {
            call.standAside();
        }
    }

    /** A call may end before it returns, which must not deepen the stack. */
    private void drain(Line line) {
        if (line.isDraining) {
            return;
        }
        line.isDraining = true;
        try {
            while (!line.waiting.isEmpty() && line.admits(line.waiting.peek())) {
                Call first = line.waiting.remove();
                node.inFlight().ended(first);
                if (node.isClosed()) {
                    first.refuse(refusal());
                    continue;
                }
                while (!line.waiting.isEmpty() && first.absorb(line.waiting.peek())) {
                    node.inFlight().ended(line.waiting.remove());
                }
                start(line, first);
            }
        } finally {
            line.isDraining = false;
        }
        if (line.running == 0) {
            stopWatching(line);
            lines.remove(line.id, line);
        }
    }

    private void start(Line line, Call call) {
        stopWatching(line);
        watch(line);
        line.running++;
        line.isShared = call.isShared();
        Hold hold = new Hold(line);
        try {
            call.start(hold);
        } catch (RuntimeException bug) {
            hold.release(List.of());
            throw bug;
        }
    }

    private AnnulusException refusal() {
        return node.isClosed()
                ? new StoreClosedException(
                        "The node is stopping. The write was not applied; use another node.", Receipt.none(0))
                : new OverloadedException(
                        "The timeout expired while earlier writes of the key were running. The write was not applied."
                                + " Increase the timeout, or write the key less often.",
                        Receipt.none(0));
    }
}
