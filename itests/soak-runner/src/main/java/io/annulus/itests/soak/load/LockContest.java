package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.LockModel;
import io.annulus.itests.soak.cluster.Target;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Await;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Two callers that compete for one lock several times a second until this is closed, so that every handover meets a held lock. */
public final class LockContest implements AutoCloseable {

    private static final int MAX_PAUSE_MILLIS = 300;

    private final CompletableFuture<Void> running;
    private volatile boolean isClosed;

    public LockContest(Target target, RunRecord run, LockModel lock) {
        running = CompletableFuture.allOf(IntStream.range(0, 2)
                .mapToObj(i -> new Locking(new Caller(target, run, new Random(i)), "contested", "rival-" + i, lock))
                .map(rival -> CompletableFuture.runAsync(() -> compete(rival), Await.NEW_THREAD))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void compete(Locking rival) {
        while (!isClosed) {
            rival.step();
            Await.millis(rival.caller().draw(MAX_PAUSE_MILLIS));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        running.join();
    }
}
