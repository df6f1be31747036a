package io.annulus.replication.keyspace.operation;

import io.annulus.api.AnnulusException;
import io.annulus.api.Operation;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.WindowTurn;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Runs the reads and writes of which an admitted operation consists. Each counts in its keyspace's statistics, and a write takes a place in its
 * consumer's window, but the time between the steps does neither. Event loop only.
 */
public record OperationSteps(NodeContext node, Operations operations) {

    /** @param bytes what the step holds in memory */
    public <T> void run(
            Caller caller,
            Operation kind,
            long bytes,
            int timeoutMillis,
            BiConsumer<Integer, Completion<T>> step,
            Completion<T> done) {
        new Step<>(caller, kind, bytes, caller.orDefault(timeoutMillis), step, done).begin();
    }

    /** Runs a task once the consumer's earlier writes have started, so that it overtakes none that waits for the window. */
    public void afterEarlierWrites(Caller caller, int leftMillis, Runnable task) {
        long leftNanos = leftMillis * 1_000_000L;
        new WindowTurn(node, caller.access().window(), 0, leftNanos, turn -> {
                    turn.end(false);
                    task.run();
                })
                .take(node.now() + leftNanos);
    }

    private final class Step<T> implements Completion<T> {
        private final Caller caller;
        private final Operation kind;
        private final long bytes;
        private final int timeoutMillis;
        private final BiConsumer<Integer, Completion<T>> body;
        private final Completion<T> done;
        private final long beginNanos = node.now();
        private Optional<WindowTurn> turn = Optional.empty();
        private boolean isStarted;

        Step(
                Caller caller,
                Operation kind,
                long bytes,
                int timeoutMillis,
                BiConsumer<Integer, Completion<T>> body,
                Completion<T> done) {
            this.caller = caller;
            this.kind = kind;
            this.bytes = bytes;
            this.timeoutMillis = timeoutMillis;
            this.body = body;
            this.done = done;
        }

        void begin() {
            caller.access().resize(bytes);
            node.loop().background().noteClients(beginNanos, 0, 1);
            if (kind == Operation.GET) {
                start();
            } else {
                turn = Optional.of(new WindowTurn(
                        node, caller.access().window(), bytes, timeoutMillis * 1_000_000L, own -> start()));
                turn.get().take(beginNanos + timeoutMillis * 500_000L);
            }
        }

        /** A write that starts with little time left would likely end with an unknown outcome. */
        private void start() {
            long waitedNanos = node.now() - beginNanos;
            try {
                if (node.isClosed()) {
                    throw Failures.notServed(node, caller.settings().name());
                }
                if (waitedNanos >= timeoutMillis * 500_000L && kind != Operation.GET) {
                    throw operations.tooBusy(caller.access(), waitedNanos / 1_000_000, timeoutMillis);
                }
                isStarted = true;
                body.accept(timeoutMillis - (int) (waitedNanos / 1_000_000), this);
            } catch (AnnulusException e) {
                onFailure(e);
            }
        }

        @Override
        public void onResult(T result) {
            end();
            caller.access().moved(kind == Operation.GET ? 0 : bytes, 0);
            operations.succeeded(caller.settings().name(), kind, node.now() - beginNanos, timeoutMillis);
            done.onResult(result);
        }

        /** A failure that is not the store's is a signal to the operation, and not counted. */
        @Override
        public void onFailure(Throwable cause) {
            end();
            if (cause instanceof AnnulusException) {
                operations.timesOf(caller.settings().name()).failed(kind, node.now() - beginNanos, cause);
            }
            done.onFailure(cause);
        }

        private void end() {
            turn.ifPresent(own -> own.end(isStarted));
            caller.access().resize(-bytes);
        }
    }
}
