package io.annulus.maps;

import io.annulus.api.map.ConsistentMap;
import io.annulus.maps.Update.Step;
import java.util.Objects;
import java.util.Optional;

/** A consistent map. Each conditional call is one update of its key. Any thread. */
final class ConsistentView<K, V> extends MapView<K, V> implements ConsistentMap<K, V> {

    ConsistentView(MapTypes<K, V> types, ConsistentBytes bytes) {
        super(types, bytes);
    }

    @Override
    void requireUpdates(String call) {
        // Consensus orders every update.
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return storeIfAbsent(key, value).orElse(null);
    }

    @Override
    public V replace(K key, V value) {
        Optional<byte[]> encoded = Optional.of(types.encodeValue(value));
        return update(key, current -> current.isEmpty() ? Step.keeping(current) : Step.writing(encoded, current))
                .orElse(null);
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        return writeIf(key, Objects.requireNonNull(expected, "expected"), Optional.of(types.encodeValue(value)));
    }

    @Override
    public boolean remove(Object key, Object expected) {
        return types.encodeQuery(key).isPresent()
                && expected != null
                && writeIf(types.keyClass().cast(key), expected, Optional.empty());
    }

    @Override
    boolean removeEntry(Object key, Object value) {
        return remove(key, value);
    }

    private boolean writeIf(K key, Object expected, Optional<byte[]> next) {
        return update(
                        key,
                        current -> current.filter(stored -> types.isSame(expected, stored))
                                        .isPresent()
                                ? Step.writing(next, current)
                                : Step.keeping(Optional.empty()))
                .isPresent();
    }
}
