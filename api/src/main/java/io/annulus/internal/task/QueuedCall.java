package io.annulus.internal.task;

import java.util.concurrent.CompletionStage;

/** A stage of the store, which tells a blocking caller why its call has not started. Any thread. */
public interface QueuedCall {

    /** Whether the call was refused at once for lack of room. For a lease, whether it has had to wait for the event loop or behind other attempts. */
    boolean lacksRoom();

    /** The caller repeats a refused call, so the refusal is no failure. */
    void willRetry();

    /** False for a stage that is not the store's own. */
    static boolean lacksRoom(CompletionStage<?> stage) {
        return stage instanceof QueuedCall call && call.lacksRoom();
    }
}
