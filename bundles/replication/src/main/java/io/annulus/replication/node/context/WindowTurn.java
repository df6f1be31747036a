package io.annulus.replication.node.context;

import io.annulus.replication.node.load.Window;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.loop.MachineState;
import java.util.function.Consumer;

/** The place of one operation in a {@link Window}, from the wait to its end. Owned by the event loop. */
public final class WindowTurn extends InFlightOperation {

    private enum State implements MachineState<State> {
        /** The operation waits for a place, or has not asked for one. */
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
    private final Window window;
    private final long bytes;
    private final long timeoutNanos;
    private final Consumer<WindowTurn> operation;
    private final Runnable entered = this::onEntered;
    private State state = State.WAITING;
    private Cancellable timer = () -> {};
    private long enteredNanos;

    /** @param operation starts the operation, or rejects it if its time has passed or the node is closed */
    public WindowTurn(NodeContext node, Window window, long bytes, long timeoutNanos, Consumer<WindowTurn> operation) {
        this.node = node;
        this.window = window;
        this.bytes = bytes;
        this.timeoutNanos = timeoutNanos;
        this.operation = operation;
    }

    /**
     * Runs the operation now, or when it has a place.
     *
     * @param latestNanos from when on the operation rejects itself; it is then run without a place
     */
    public void take(long latestNanos) {
        if (window.tryEnter(bytes)) {
            enteredNanos = node.now();
            state = state.to(State.STARTED);
            operation.accept(this);
        } else {
            window.await(bytes, entered);
            node.inFlight().begin(this);
            timer = node.at(latestNanos, this::abandon);
        }
    }

    @Override
    public void abandon() {
        if (state == State.WAITING || state == State.ENTERED) {
            end(false);
            operation.accept(this);
        }
    }

    /** Whether it has no place and wants none. If that holds when the operation is run, it has waited in vain. */
    public boolean hasEnded() {
        return state == State.ENDED;
    }

    /** @param hasRun whether its duration says something about the load */
    public void end(boolean hasRun) {
        State before = state;
        state = state.to(State.ENDED);
        stopWaiting();
        if (before == State.WAITING) {
            window.cancel(entered);
        } else if (before != State.ENDED) {
            long now = node.now();
            window.leave(bytes, now, hasRun ? now - enteredNanos : 0, timeoutNanos);
        }
    }

    /** The operation that has freed the place is still on the stack. */
    private void onEntered() {
        state = state.to(State.ENTERED);
        enteredNanos = node.now();
        node.loop().execute(() -> {
            window.started();
            if (state == State.ENTERED) {
                state = state.to(State.STARTED);
                stopWaiting();
                operation.accept(this);
            }
        });
    }

    private void stopWaiting() {
        timer.cancel();
        node.inFlight().ended(this);
    }
}
