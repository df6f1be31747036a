package io.annulus.api.map;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.feed.Subscription;
import io.annulus.internal.task.Blocking;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A keyspace as a map: a put stores or overwrites, and a get returns the most recent value. Its calls block, and throw {@link io.annulus.api.AnnulusException} or
 * what a codec or function throws; {@link #async} has the same without blocking. On a busy node they wait for room within their timeout.
 * Keys and values are never null. Immutable; any thread may call.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class TypedMap<K, V> {
    private final AsyncMap<K, V> async;

    private TypedMap(AsyncMap<K, V> async) {
        this.async = async;
    }

    /** A map over all keys that belong to no {@linkplain #named named map}, with the keyspace's default R and W. */
    public static <K, V> TypedMap<K, V> of(Keyspace keyspace, Codec<K> keys, Codec<V> values, Siblings<V> siblings) {
        return over(keyspace, new Conversion<>(MapName.NONE, keys, values, siblings));
    }

    /**
     * A map that shares its entries only with the keyspace's maps of the same name.
     *
     * @param name 1 to 128 bytes in UTF-8; each stored key is longer by these and 6 more
     */
    public static <K, V> TypedMap<K, V> named(
            Keyspace keyspace, String name, Codec<K> keys, Codec<V> values, Siblings<V> siblings) {
        return over(
                keyspace, new Conversion<>(MapName.of(Objects.requireNonNull(name, "name")), keys, values, siblings));
    }

    private static <K, V> TypedMap<K, V> over(Keyspace keyspace, Conversion<K, V> convert) {
        return new TypedMap<>(new AsyncMap<>(keyspace, convert, ReadOptions.defaults(), WriteOptions.defaults()));
    }

    /** The same map with other options for its reads. */
    public TypedMap<K, V> with(ReadOptions options) {
        return new TypedMap<>(async.with(options));
    }

    /** The same map with other options for its writes, such as a TTL. */
    public TypedMap<K, V> with(WriteOptions options) {
        return new TypedMap<>(async.with(options));
    }

    /** The same map with writes that set or keep an expiry; see {@link Keyspace#withExpiry}. */
    public TypedMap<K, V> with(Expiry expiry) {
        return new TypedMap<>(async.with(expiry));
    }

    public AsyncMap<K, V> async() {
        return async;
    }

    /** The key's value, or empty if it has none. */
    public Optional<V> get(K key) {
        return read(map -> map.get(key)).value();
    }

    /** When the key expires. Empty if it has no value, or never expires. */
    public Optional<Instant> expiryOf(K key) {
        return read(map -> map.expiryOf(key)).value();
    }

    /** Stores or overwrites a value. */
    public Receipt put(K key, V value) {
        return write(map -> map.put(key, value));
    }

    /** Removes a key, whether or not it has a value. */
    public Receipt remove(K key) {
        return write(map -> map.remove(key));
    }

    /** The keys that have a value. It throws the first failure; {@link AsyncMap#getAll} has an outcome for each key. */
    public Map<K, V> getAll(Collection<? extends K> keys) {
        Map<K, V> found = new LinkedHashMap<>();
        Blocking.await(async.getAll(keys))
                .forEach((key, result) -> result.orElseThrow().value().ifPresent(value -> found.put(key, value)));
        return found;
    }

    /** Tries all entries, and then throws the first failure, whose effect describes only its own key. {@link AsyncMap#putAll} has an outcome for each key. */
    public void putAll(Map<? extends K, ? extends V> entries) {
        Blocking.await(async.putAll(entries)).values().forEach(KeyResult::orElseThrow);
    }

    /**
     * Replaces a value with a function of it, where empty stands for none, and returns the result. It is exact while the key's owners are connected,
     * and keeps the key's expiry unless the map has a TTL or an expiry. The function may be called again; see {@link Keyspace#update}.
     */
    public Optional<V> compute(K key, UnaryOperator<Optional<V>> function) {
        return write(map -> map.compute(key, function)).value();
    }

    /**
     * Stores a value unless the key has one. It needs a linearizable keyspace.
     *
     * @return the key's value if it had one, or empty if this one was stored
     */
    public Optional<V> putIfAbsent(K key, V value) {
        return write(map -> map.putIfAbsent(key, value)).value();
    }

    /** Stores a value if the key's value equals the expected one, and returns whether it did. It needs a linearizable keyspace. */
    public boolean replace(K key, V expected, V value) {
        return write(map -> map.replace(key, expected, value)).value();
    }

    /** Visits all entries in no meaningful order; see {@link Keyspace#iterate}. */
    public void forEach(BiConsumer<? super K, ? super V> action) {
        for (Optional<Cursor> next = Optional.of(Cursor.start()); next.isPresent(); ) {
            Cursor cursor = next.get();
            Chunk<Map.Entry<K, V>> page = read(map -> map.iterate(cursor));
            page.items().forEach(entry -> action.accept(entry.getKey(), entry.getValue()));
            next = page.next();
        }
    }

    /** Calls a listener with the key's value now and after changes; see {@link Keyspace#watch}. */
    public Subscription watch(K key, Consumer<Optional<V>> listener) {
        return async.watch(key, listener);
    }

    private <T> T read(Function<AsyncMap<K, V>, CompletionStage<T>> call) {
        return Blocking.awaitRoom(
                call.apply(async), async::readTimeoutMillis, left -> call.apply(async.withTimeoutMillis(left)));
    }

    private <T> T write(Function<AsyncMap<K, V>, CompletionStage<T>> call) {
        return Blocking.awaitRoom(
                call.apply(async), async::writeTimeoutMillis, left -> call.apply(async.withTimeoutMillis(left)));
    }
}
