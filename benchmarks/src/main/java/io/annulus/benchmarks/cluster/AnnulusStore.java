package io.annulus.benchmarks.cluster;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A keyspace as a store under test, at the consistency level of a contender. Any thread. */
final class AnnulusStore implements Store {

    private final Keyspace keyspace;
    private final ReadOptions read;
    private final WriteOptions write;
    private final boolean isCausal;

    AnnulusStore(Keyspace keyspace, Contender contender) {
        this.keyspace = keyspace;
        read = switch (contender) {
            case ANNULUS, ANNULUS_CAUSAL -> ReadOptions.defaults();
            case ANNULUS_ONE -> ReadOptions.one();
            default -> ReadOptions.quorum();
        };
        write = switch (contender) {
            // In the jars of 4eb56e8d and before, a default put adds a sibling.
            case ANNULUS ->
                WriteOptions.defaults().isOverwriting() ? WriteOptions.defaults() : WriteOptions.overwriting();
            case ANNULUS_CAUSAL -> WriteOptions.defaults();
            case ANNULUS_ONE -> WriteOptions.acks(1);
            default -> WriteOptions.quorum();
        };
        isCausal = contender == Contender.ANNULUS_CAUSAL;
    }

    @Override
    public void put(byte[] key, byte[] value, Callback callback) {
        CompletionStage<WriteResult> written = isCausal
                ? keyspace.update(key, siblings -> Optional.of(value), read, write)
                : keyspace.put(key, value, write);
        written.whenComplete((result, failure) -> callback.onDone(null, failure));
    }

    @Override
    public void get(byte[] key, Callback callback) {
        keyspace.get(key, read).whenComplete((result, failure) -> callback.onDone(firstValue(result), failure));
    }

    private static byte[] firstValue(ReadResult result) {
        return result instanceof ReadResult.Found found
                ? found.siblings().get(0).value()
                : null;
    }
}
