package io.annulus.internal.task;

import java.util.concurrent.CompletionStage;

/** A stage of the store, which tells a blocking caller why its call has no result. Any thread. */
public interface QueuedCall {

    /** Whether the call was refused at once for lack of room. */
    boolean lacksRoom();

    /** For a lease, whether its acquisition has spent most of its time waiting for this node instead of the others. */
    boolean isHeldUp();

    /** The caller repeats a refused call, so the refusal is no failure. */
    void willRetry();

    /** False for a stage that is not the store's own. */
    static boolean lacksRoom(CompletionStage<?> stage) {
        return stage instanceof QueuedCall call && call.lacksRoom();
    }
}
