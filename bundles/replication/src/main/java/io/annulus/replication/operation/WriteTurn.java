package io.annulus.replication.operation;

import io.annulus.api.runtime.Cancellable;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Underway;
import io.annulus.replication.load.WriteWindow;
import io.annulus.support.loop.MachineState;

/** The place of one write in its client's {@link WriteWindow}, from the wait to the write's end. Owned by the event loop. */
final class WriteTurn extends Underway {

    private enum State implements MachineState<State> {
        /** The write waits for a place, or has not asked for one. */
        WAITING,
        /** It has a place, and starts in a later turn of the loop. */
        ENTERED,
        /** It may have had an effect. */
        STARTED,
        /** It has no place and wants none. */
        ENDED;

        @Override
        public boolean mayBecome(State next) {
            return next == ENDED || next.ordinal() > ordinal();
        }
    }

    private final NodeContext node;
    private final WriteWindow window;
    private final long timeoutNanos;
    private final Runnable write;
    private final Runnable entered = this::onEntered;
    private State state = State.WAITING;
    private Cancellable timer = () -> {};
    private long enteredNanos;

    /** @param write starts the write, or rejects it if its time has passed or the node is closed */
    WriteTurn(NodeContext node, WriteWindow window, long timeoutNanos, Runnable write) {
        this.node = node;
        this.window = window;
        this.timeoutNanos = timeoutNanos;
        this.write = write;
    }

    /**
     * Runs the write now, or when it has a place.
     *
     * @param latestNanos from when on the write rejects itself; it is then run without a place
     */
    void take(long latestNanos) {
        if (window.tryEnter()) {
            enteredNanos = node.now();
            state = state.to(State.STARTED);
            write.run();
        } else {
            window.await(entered);
            node.begin(this);
            timer = node.at(latestNanos, this::abandon);
        }
    }

    @Override
    public void abandon() {
        if (state == State.WAITING || state == State.ENTERED) {
            end();
            write.run();
        }
    }

    /** The write has ended. */
    void end() {
        State before = state;
        state = state.to(State.ENDED);
        stopWaiting();
        if (before == State.WAITING) {
            window.cancel(entered);
        } else if (before != State.ENDED) {
            long now = node.now();
            window.leave(now, now - enteredNanos, timeoutNanos);
        }
    }

    /** The write that has freed the place is still on the stack. */
    private void onEntered() {
        state = state.to(State.ENTERED);
        enteredNanos = node.now();
        node.loop().execute(() -> {
            if (state == State.ENTERED) {
                state = state.to(State.STARTED);
                stopWaiting();
                write.run();
            }
        });
    }

    private void stopWaiting() {
        timer.cancel();
        node.ended(this);
    }
}
