package io.annulus.replication.keyspace;

import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.type.DeltaStore;
import io.annulus.replication.write.WriteIntent;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Writes the states and deltas of CRDTs. Any thread; never blocks.
 *
 * @param generation the wire name of the only generation that takes these writes
 */
record TypedWrites(StoreKeyspace store, NodeContext node, String generation) implements DeltaStore {
    @Override
    public boolean takesDeltas() {
        return node.ring().featureLevel() >= FeatureLevel.SECOND
                && !store.rules().isBounded();
    }

    @Override
    public CompletionStage<WriteResult> putState(byte[] key, byte[] state, WriteOptions options) {
        store.checks().checkWrite(key, options);
        return state.length > store.settings().maxValueBytes()
                ? store.refused(state, options)
                : store.write(request(key, state, options));
    }

    @Override
    public CompletionStage<WriteResult> putDelta(byte[] key, byte[] delta, WriteOptions options) {
        return store.write(request(key, delta, options).with(WriteIntent.DELTA, new byte[0]));
    }

    private PutRequest request(byte[] key, byte[] value, WriteOptions options) {
        return new PutRequest(key, Optional.of(value), options, 0).onlyIn(generation);
    }
}
