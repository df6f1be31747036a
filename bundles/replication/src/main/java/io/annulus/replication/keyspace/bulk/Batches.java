package io.annulus.replication.keyspace.bulk;

import io.annulus.api.WriteResult;
import io.annulus.api.bulk.KeyResult;
import io.annulus.internal.task.QueuedCall;
import io.annulus.replication.keyspace.operation.ArgumentChecks;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.node.client.BatchedWrites;
import io.annulus.replication.node.client.StoreStage;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Runs the batches and other compound operations of a consumer. Any thread; never blocks. */
public final class Batches {
    private Batches() {}

    /** Runs an operation for each key, which gets the key's index. */
    public static <T> StoreStage<List<KeyResult<T>>> each(
            Caller caller, List<byte[]> keys, int timeoutMillis, IntFunction<CompletionStage<T>> operation) {
        return each(caller, keys, timeoutMillis, KeyResult.MOST_READ_BYTES, operation);
    }

    public static <T> StoreStage<List<KeyResult<T>>> each(
            Caller caller,
            List<byte[]> keys,
            int timeoutMillis,
            long mostReadBytes,
            IntFunction<CompletionStage<T>> operation) {
        checkKeys(keys);
        return new PacedBatch<>(caller, keys, timeoutMillis, mostReadBytes, operation::apply).start();
    }

    /** Runs a write for each key, in the order of the consumer's other writes of that key. */
    public static StoreStage<List<KeyResult<WriteResult>>> writeEach(
            Caller caller, List<byte[]> keys, int timeoutMillis, IntFunction<CompletionStage<WriteResult>> write) {
        checkKeys(keys);
        List<BatchedWrites.Place> places = caller.access().batchedWrites().enter(keys, index -> {
            caller.countWrite(keys.get(index));
            return write.apply(index);
        });
        return new PacedBatch<>(caller, keys, timeoutMillis, KeyResult.MOST_READ_BYTES, new InPlaces(places)).start();
    }

    private record InPlaces(List<BatchedWrites.Place> places) implements PacedBatch.Operations<WriteResult> {
        @Override
        public CompletionStage<WriteResult> start(int index) {
            return places.get(index).start();
        }

        @Override
        public boolean mayRepeat(int index) {
            return !places.get(index).isOvertaken();
        }

        @Override
        public boolean leave(int index) {
            return places.get(index).leave();
        }
    }

    /** The stage of several steps, which ends even if their callbacks cannot run. */
    public static <T> StoreStage<T> compound(Caller caller, CompletionStage<T> steps, int timeoutMillis) {
        StoreStage<T> stage = caller.newStage();
        long endNanos = caller.node().now() + TimeUnit.MILLISECONDS.toNanos(3L * caller.orDefault(timeoutMillis));
        PacedBatch.failWhenStarved(stage, () -> caller.node().now() - endNanos > 0);
        if (steps instanceof QueuedCall first && first.lacksRoom()) {
            stage.refusedForRoom(first::willRetry);
        }
        return stage.following(steps);
    }

    public static void checkKeys(List<byte[]> keys) {
        if (keys.size() > KeyResult.MOST_KEYS) {
            throw new IllegalArgumentException("The batch has " + keys.size() + " keys; the limit is "
                    + KeyResult.MOST_KEYS + ". Nothing was applied. Split the batch.");
        }
        Set<ByteBuffer> distinct = new HashSet<>(2 * keys.size());
        for (byte[] key : keys) {
            ArgumentChecks.checkKey(key);
            if (!distinct.add(ByteBuffer.wrap(key))) {
                throw new IllegalArgumentException("The key at index " + distinct.size()
                        + " of the batch repeats an earlier one. Nothing was applied. List each key once.");
            }
        }
    }
}
