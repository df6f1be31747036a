package io.annulus.replication.keyspace.feed;

import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.WindowTurn;
import io.annulus.replication.node.load.Window;
import io.annulus.spi.runtime.Cancellable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps thousands of one handle's watches that open or change together from delaying the calls of programs. Owned by the event loop. */
final class WatchTurns {

    /** A read that waits for its owners gives up its turn after this time. */
    private static final int TURN_MILLIS = 500;

    private static final long MOST_QUEUED_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final NodeContext node;
    private final Window reads;

    /** Watches whose owners hang must not delay the others again and again. */
    private final Window retries;

    /** Any thread. */
    WatchTurns(NodeContext node) {
        this.node = node;
        this.reads = Window.adaptive(node.now());
        this.retries = Window.adaptive(node.now());
    }

    /** @param read starts the read when it has its turn */
    void run(boolean isRetry, Supplier<CompletionStage<?>> read) {
        new WindowTurn(node, isRetry ? retries : reads, 0, MOST_QUEUED_NANOS, turn -> start(turn, read))
                .take(node.now() + MOST_QUEUED_NANOS);
    }

    private void start(WindowTurn turn, Supplier<CompletionStage<?>> read) {
        Cancellable slow = node.after(TURN_MILLIS, () -> turn.end(false));
        read.get()
                .whenComplete((result, failure) -> node.loop().execute(() -> {
                    slow.cancel();
                    turn.end(failure == null);
                }));
    }
}
