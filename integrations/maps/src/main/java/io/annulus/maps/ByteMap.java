package io.annulus.maps;

import io.annulus.api.AnnulusException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.map.Codec;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.internal.task.Blocking;
import io.annulus.spi.map.MapHost.Served;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The calls of a map on encoded keys and values, with their retries. A TTL of 0 stands for none. Any thread. */
abstract sealed class ByteMap permits ConsistentBytes, AvailableBytes {
    private static final Codec<byte[]> AS_IS = Codec.of(bytes -> bytes, bytes -> bytes);

    final MapKeyspace keyspace;
    final WriteOrder order;
    private final Siblings<byte[]> siblings;

    ByteMap(MapKeyspace keyspace, WriteOrder order, Siblings<byte[]> siblings) {
        this.keyspace = keyspace;
        this.order = order;
        this.siblings = siblings;
    }

    abstract CompletionStage<Optional<byte[]>> get(byte[] key);

    /** @param value empty to remove the key */
    abstract CompletionStage<Void> write(byte[] key, Optional<byte[]> value, long ttlMillis);

    /** As {@link #write}, and returns the previous value. */
    abstract CompletionStage<Optional<byte[]>> exchange(byte[] key, Optional<byte[]> value, long ttlMillis);

    /** Applies a function once. Without a TTL the key keeps its expiry. */
    abstract <T> CompletionStage<Update.End<T>> update(
            byte[] key, long ttlMillis, Function<Optional<byte[]>, Update.Step<T>> function);

    /** The options of one attempt to write. */
    abstract WriteOptions options(Retries retries, long ttlMillis);

    /** Whether a write may be made again although it may have been applied. */
    abstract boolean repeatsUnknown();

    final CompletionStage<Chunk<Map.Entry<byte[], byte[]>>> entries(Cursor cursor) {
        return keyspace.call((served, retries) -> typed(served).async().iterate(cursor));
    }

    final CompletionStage<Chunk<byte[]>> keys(Cursor cursor) {
        return keyspace.call((served, retries) -> typed(served).async().keys(cursor));
    }

    /** Blocks. It throws the first failure that a retry has not overcome. */
    final void putAll(List<Map.Entry<byte[], byte[]>> entries, long ttlMillis) {
        List<byte[]> keys = entries.stream().map(Map.Entry::getKey).toList();
        keys.forEach(this::awaitEarlier);
        List<? extends KeyResult<?>> results = Blocking.await(
                keyspace.call((served, retries) -> served.keyspace().putAll(entries, options(retries, ttlMillis))));
        repeatFailed(
                results,
                index -> write(keys.get(index), Optional.of(entries.get(index).getValue()), ttlMillis));
    }

    /** As {@link #putAll}. */
    final void removeAll(List<byte[]> keys) {
        keys.forEach(this::awaitEarlier);
        List<? extends KeyResult<?>> results = Blocking.await(
                keyspace.call((served, retries) -> served.keyspace().deleteAll(keys, options(retries, 0))));
        repeatFailed(results, index -> write(keys.get(index), Optional.empty(), 0));
    }

    private void awaitEarlier(byte[] key) {
        Blocking.await(order.afterEarlier(keyspace.name(), key, () -> CompletableFuture.completedFuture(key)));
    }

    private void repeatFailed(List<? extends KeyResult<?>> results, IntFunction<CompletionStage<Void>> write) {
        for (int i = 0; i < results.size(); i++) {
            Optional<AnnulusException> failure = results.get(i).failure();
            Optional<AnnulusException> unknown =
                    failure.filter(known -> known.effect() == AnnulusException.Effect.UNKNOWN);
            if (unknown.isPresent() && !repeatsUnknown()) {
                throw unknown.get();
            }
            if (failure.isPresent()) {
                Blocking.await(write.apply(i)
                        .exceptionallyCompose(
                                again -> CompletableFuture.failedFuture(unknown.isPresent() ? unknown.get() : again)));
            }
        }
    }

    final TypedMap<byte[], byte[]> typed(Served served) {
        return typed(served, siblings);
    }

    static TypedMap<byte[], byte[]> typed(Served served, Siblings<byte[]> siblings) {
        return TypedMap.of(served.keyspace(), AS_IS, AS_IS, siblings);
    }

    /** A put or a delete. A typed map cannot take the id of a write. */
    static CompletionStage<Void> write(Served served, byte[] key, Optional<byte[]> value, WriteOptions options) {
        return (value.isPresent()
                        ? served.keyspace().put(key, value.get(), options)
                        : served.keyspace().delete(key, options))
                .thenAccept(result -> {});
    }
}
