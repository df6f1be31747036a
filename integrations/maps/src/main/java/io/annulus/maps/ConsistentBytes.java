package io.annulus.maps;

import io.annulus.api.Expiry;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Outcome;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.maps.Update.Step;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The calls of a consistent map. A write gets all the time that its call has left, so it is the node's proposer that retries after an unknown
 * outcome, under the id by which the key lists the write. A client's write id would be worse, because 16 later writes hide it. Any thread.
 */
final class ConsistentBytes extends ByteMap {

    ConsistentBytes(MapKeyspace keyspace, WriteOrder order) {
        super(keyspace, order, Siblings.error());
    }

    @Override
    CompletionStage<Optional<byte[]>> get(byte[] key) {
        return keyspace.call((served, retries) -> typed(served).async().get(key))
                .thenApply(Outcome::value);
    }

    @Override
    CompletionStage<Void> write(byte[] key, Optional<byte[]> value, long ttlMillis) {
        return keyspace.call((served, retries) -> write(served, key, value, options(retries, ttlMillis)));
    }

    /** An update would keep the key's expiry, which a put must replace. */
    @Override
    CompletionStage<Optional<byte[]>> exchange(byte[] key, Optional<byte[]> value, long ttlMillis) {
        return keyspace.call((served, retries) -> {
                    long millis = ttlMillis == 0 ? served.defaultTtlMillis() : ttlMillis;
                    TypedMap<byte[], byte[]> map = typed(served).with(options(retries, millis));
                    return new Update<byte[]>(previous -> value.isEmpty() && previous.isEmpty()
                                    ? Step.keeping(previous)
                                    : Step.writing(value, previous))
                            .run((millis == 0 ? map.with(Expiry.never()) : map).async(), key);
                })
                .thenApply(Update.End::orElseThrow);
    }

    @Override
    <T> CompletionStage<Update.End<T>> update(
            byte[] key, long ttlMillis, Function<Optional<byte[]>, Step<T>> function) {
        return keyspace.call((served, retries) -> new Update<>(function)
                .run(typed(served).with(options(retries, ttlMillis)).async(), key));
    }

    @Override
    WriteOptions options(Retries retries, long ttlMillis) {
        return WriteOptions.defaults().withTimeoutMillis(retries.leftMillis()).withTtlMillis(ttlMillis);
    }

    @Override
    boolean repeatsUnknown() {
        return false;
    }
}
