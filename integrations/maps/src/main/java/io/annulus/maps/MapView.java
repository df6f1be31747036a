package io.annulus.maps;

import io.annulus.api.feed.Subscription;
import io.annulus.api.map.MapListener;
import io.annulus.api.map.SharedMap;
import io.annulus.internal.task.Blocking;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.maps.Update.Step;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** What both kinds of shared map have in common. A call encodes its arguments before it returns. Any thread. */
abstract sealed class MapView<K, V> extends AbstractMap<K, V> implements SharedMap<K, V>
        permits ConsistentView, AvailableView {

    private static final int BATCH_KEYS = 10_000;

    final MapTypes<K, V> types;
    final ByteMap bytes;
    private final long ttlMillis;

    MapView(MapTypes<K, V> types, ByteMap bytes) {
        this.types = types;
        this.bytes = bytes;
        this.ttlMillis = types.options().ttlMillis();
    }

    /** @throws UnsupportedOperationException if the map could lose a write that depends on the key's value */
    abstract void requireUpdates(String call);

    /** Removes a key if it has a value, and returns whether it did. */
    abstract boolean removeEntry(Object key, Object value);

    @Override
    public final V get(Object key) {
        return stored(key).map(types::decodeValue).orElse(null);
    }

    @Override
    public final boolean containsKey(Object key) {
        return stored(key).isPresent();
    }

    private Optional<byte[]> stored(Object key) {
        return types.encodeQuery(key).flatMap(encoded -> Blocking.await(bytes.get(encoded)));
    }

    @Override
    public final V getOrDefault(Object key, V fallback) {
        V value = get(key);
        return value == null ? fallback : value;
    }

    @Override
    public final CompletionStage<Optional<V>> getAsync(K key) {
        return bytes.get(types.encodeKey(key)).thenApply(value -> value.map(types::decodeValue));
    }

    @Override
    public final V put(K key, V value) {
        return exchange(types.encodeKey(key), Optional.of(types.encodeValue(value)), ttlMillis);
    }

    @Override
    public final V put(K key, V value, Duration ttl) {
        return exchange(types.encodeKey(key), Optional.of(types.encodeValue(value)), millisOf(ttl));
    }

    @Override
    public final V remove(Object key) {
        return types.encodeQuery(key)
                .map(encoded -> exchange(encoded, Optional.empty(), 0))
                .orElse(null);
    }

    private V exchange(byte[] key, Optional<byte[]> value, long millis) {
        Optional<byte[]> previous = await(key, () -> bytes.exchange(key, value, millis));
        try {
            return previous.map(types::decodeValue).orElse(null);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "The write was applied, but the previous value cannot be returned. " + e.getMessage(), e);
        }
    }

    @Override
    public final CompletionStage<Void> putAsync(K key, V value) {
        return writeAsync(types.encodeKey(key), Optional.of(types.encodeValue(value)), ttlMillis);
    }

    @Override
    public final CompletionStage<Void> putAsync(K key, V value, Duration ttl) {
        return writeAsync(types.encodeKey(key), Optional.of(types.encodeValue(value)), millisOf(ttl));
    }

    @Override
    public final CompletionStage<Void> removeAsync(K key) {
        return writeAsync(types.encodeKey(key), Optional.empty(), 0);
    }

    private CompletionStage<Void> writeAsync(byte[] key, Optional<byte[]> value, long millis) {
        return bytes.order.enqueue(types.name(), key, () -> bytes.write(key, value, millis));
    }

    private long millisOf(Duration ttl) {
        return types.options().withTtl(ttl).ttlMillis();
    }

    @Override
    public final void putAll(Map<? extends K, ? extends V> entries) {
        List<Entry<byte[], byte[]>> encoded = new ArrayList<>();
        entries.forEach((key, value) -> encoded.add(Map.entry(types.encodeKey(key), types.encodeValue(value))));
        for (int from = 0; from < encoded.size(); from += BATCH_KEYS) {
            bytes.putAll(encoded.subList(from, Math.min(encoded.size(), from + BATCH_KEYS)), ttlMillis);
        }
    }

    @Override
    public final V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        requireUpdates("compute");
        return update(key, computing(key, function)).orElse(null);
    }

    @Override
    public final CompletionStage<Optional<V>> computeAsync(
            K key, BiFunction<? super K, ? super V, ? extends V> function) {
        requireUpdates("computeAsync");
        return updateAsync(key, computing(key, function));
    }

    private Function<Optional<V>, Step<V>> computing(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        return current -> replacing(current, function, () -> function.apply(key, current.orElse(null)));
    }

    @Override
    public final V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        requireUpdates("computeIfPresent");
        Function<Optional<V>, Step<V>> step = computing(key, function);
        return update(key, current -> current.isEmpty() ? Step.keeping(current) : step.apply(current))
                .orElse(null);
    }

    /** The function often loads from a database, so it runs on the caller's thread, and at most once. */
    @Override
    public final V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        requireUpdates("computeIfAbsent");
        Objects.requireNonNull(function, "function");
        V present = get(key);
        V created = present == null ? function.apply(key) : null;
        return created == null ? present : storeIfAbsent(key, created).orElse(created);
    }

    /** Returns the key's value if it had one. */
    final Optional<V> storeIfAbsent(K key, V value) {
        Optional<byte[]> encoded = Optional.of(types.encodeValue(value));
        return update(key, current -> current.isEmpty() ? Step.writing(encoded, current) : Step.keeping(current));
    }

    @Override
    public final V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        requireUpdates("merge");
        return update(key, merging(value, function)).orElse(null);
    }

    @Override
    public final CompletionStage<Optional<V>> mergeAsync(
            K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        requireUpdates("mergeAsync");
        return updateAsync(key, merging(value, function));
    }

    /** Each call of the function gets its own copy of the value, which it may change. */
    private Function<Optional<V>, Step<V>> merging(V value, BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        byte[] encoded = types.encodeValue(value);
        return current -> current.isEmpty()
                ? Step.writing(Optional.of(encoded), Optional.of(value))
                : replacing(current, function, () -> function.apply(current.get(), types.decodeValue(encoded)));
    }

    /** @param code the consumer's function, whose class loader it runs with */
    private Step<V> replacing(Optional<V> current, Object code, Supplier<? extends V> call) {
        Optional<V> next =
                Optional.ofNullable(ClassLoaders.callWith(code.getClass().getClassLoader(), call));
        return current.isEmpty() && next.isEmpty()
                ? Step.keeping(next)
                : Step.writing(next.map(types::encodeValue), next);
    }

    @Override
    public final void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        requireUpdates("replaceAll");
        Objects.requireNonNull(function, "function");
        for (K key : keySet()) {
            computeIfPresent(
                    key,
                    (same, value) ->
                            Objects.requireNonNull(function.apply(same, value), "The function returned null."));
        }
    }

    final <T> Optional<T> update(K key, Function<Optional<V>, Step<T>> function) {
        byte[] encoded = types.encodeKey(key);
        return await(encoded, () -> update(encoded, function)).orElseThrow();
    }

    private <T> CompletionStage<Optional<T>> updateAsync(K key, Function<Optional<V>, Step<T>> function) {
        byte[] encoded = types.encodeKey(key);
        return bytes.order
                .enqueue(types.name(), encoded, () -> update(encoded, function))
                .thenApply(Update.End::orElseThrow);
    }

    private <T> CompletionStage<Update.End<T>> update(byte[] key, Function<Optional<V>, Step<T>> function) {
        return bytes.update(key, ttlMillis, current -> function.apply(current.map(types::decodeValue)));
    }

    private <T> T await(byte[] key, Supplier<CompletionStage<T>> write) {
        return Blocking.await(bytes.order.afterEarlier(types.name(), key, write));
    }

    /** Removes a key without reading it. */
    final void delete(byte[] key) {
        await(key, () -> bytes.write(key, Optional.empty(), 0));
    }

    @Override
    public final Subscription listen(MapListener<K, V> listener) {
        return Blocking.await(
                new MapFeed<>(bytes.keyspace, types, Objects.requireNonNull(listener, "listener")).start());
    }

    @Override
    public final int size() {
        long size = 0;
        for (List<byte[]> page : Pages.of(bytes::keys)) {
            size += page.size();
        }
        return (int) Math.min(Integer.MAX_VALUE, size);
    }

    @Override
    public final boolean isEmpty() {
        return !Pages.of(bytes::keys).iterator().hasNext();
    }

    @Override
    public final boolean containsValue(Object value) {
        Objects.requireNonNull(value, "value");
        return values().stream().anyMatch(stored -> types.isSame(value, stored));
    }

    @Override
    public final void clear() {
        bytes.order.running(types.name()).forEach(Blocking::await);
        Pages.of(bytes::keys).forEach(bytes::removeAll);
    }

    @Override
    public final Set<Entry<K, V>> entrySet() {
        return new MapViews.Entries<>(this);
    }

    @Override
    public final Set<K> keySet() {
        return new MapViews.Keys<>(this);
    }

    @Override
    public final Collection<V> values() {
        return new MapViews.Values<>(this);
    }
}
