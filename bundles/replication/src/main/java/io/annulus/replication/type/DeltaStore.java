package io.annulus.replication.type;

import io.annulus.api.LimitExceededException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.concurrent.CompletionStage;

/** Adds a CRDT's delta to a key as one more sibling, without sending the others. Any thread. */
public interface DeltaStore {
    /** Whether the cluster's feature level allows deltas. */
    boolean takesDeltas();

    /** Fails with a {@link LimitExceededException}, and without effect, if the key's owner wants the whole state instead. */
    CompletionStage<WriteResult> putDelta(byte[] key, byte[] delta, WriteOptions options);
}
