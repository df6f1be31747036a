package io.annulus.replication.update;

import io.annulus.api.Expiry;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.concurrent.CompletionStage;

/** The reads and writes of which updates consist. Any thread. */
public interface UpdateStore {
    CompletionStage<ReadResult> get(byte[] key, ReadOptions options);

    CompletionStage<TimedRead> getTimed(byte[] key, ReadOptions options);

    /** The same store with puts that set an expiry. */
    UpdateStore with(Expiry expiry);

    CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options);

    /** A delete that accepts the empty context of an absent key. */
    CompletionStage<WriteResult> deleteSeen(byte[] key, WriteOptions options);
}
