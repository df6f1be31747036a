package io.annulus.replication.update;

import io.annulus.api.Merge;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.runtime.TimeSource;
import io.annulus.replication.client.StoreStage;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/** Ends the wait for an update whose next step gets no callback thread. Waiting threads check it, so it needs no timer. Any thread. */
final class UpdateDeadline {

    private final TimeSource time;
    private final long millis;
    private final long startNanos;
    private final StoreStage<?> stage;
    private volatile boolean givenUp;

    UpdateDeadline(TimeSource time, long millis, StoreStage<?> stage) {
        this.time = time;
        this.millis = millis;
        this.startNanos = time.nanos();
        this.stage = stage;
    }

    /** Fails the update if its time is over. */
    void check() {
        if (time.nanos() - startNanos >= TimeUnit.MILLISECONDS.toNanos(millis)) {
            givenUp = true;
            stage.completeExceptionally(new OutcomeUnknownException(
                    "The update did not finish within " + millis
                            + " ms, and no callback thread is free to continue it. It may have been applied."
                            + " Unblock the callbacks, then read the key.",
                    Receipt.none(0)));
        }
    }

    /** The same merge, but refused once the update has failed, so that a thread that comes free much later writes nothing. */
    Merge guarding(Merge merge) {
        return values -> {
            if (givenUp) {
                throw new CancellationException("The update was abandoned after " + millis + " ms.");
            }
            return merge.apply(values);
        };
    }
}
