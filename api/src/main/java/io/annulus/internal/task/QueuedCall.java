package io.annulus.internal.task;

import java.util.concurrent.CompletionStage;

/** A stage of the store, which tells a blocking caller why its call has not started. Any thread. */
public interface QueuedCall {

    /** Whether the call waits behind others, or was refused at once for lack of room. It has had no effect so far. */
    boolean lacksRoom();

    /** False for a stage that is not the store's own. */
    static boolean lacksRoom(CompletionStage<?> stage) {
        return stage instanceof QueuedCall call && call.lacksRoom();
    }
}
