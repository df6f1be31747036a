package io.annulus.crdt;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.concurrent.CompletionStage;

/** Reads and writes the CRDTs of one generation of a keyspace. After a truncation it refuses writes, because a state carries what was read before. Any thread. */
public interface DeltaStore {
    KeyspaceSettings settings();

    CompletionStage<ReadResult> get(byte[] key, ReadOptions options);

    /** Whether the cluster's feature level allows deltas. */
    boolean takesDeltas();

    /** Writes a whole state. */
    CompletionStage<WriteResult> putState(byte[] key, byte[] state, WriteOptions options);

    /** Adds a delta as one more sibling, without sending the others. Fails with a {@link LimitExceededException}, and without effect, if the key's owner wants the whole state instead. */
    CompletionStage<WriteResult> putDelta(byte[] key, byte[] delta, WriteOptions options);

    /** Whether a write failed, without effect, because concurrent writes had filled the key with siblings. */
    boolean isCrowdedOut(Throwable failure);

    /** Draws the pause after a batch that took {@code batchNanos} and met {@code rivals} concurrent writes too many. Event loop only. */
    long pauseMillis(int rivals, long batchNanos, long timeoutMillis);

    /** Runs a task after a time, or earlier if the node closes. Event loop only. */
    void pause(long millis, Runnable task);
}
