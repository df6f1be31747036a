package io.annulus.maps;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;

/** The keys, values and entries of a shared map as collections. Counting a map costs as much as reading it, so no call counts first. Any thread. */
final class MapViews {
    private MapViews() {}

    private abstract static class View<K, V, T> extends AbstractCollection<T> {
        final MapView<K, V> map;

        View(MapView<K, V> map) {
            this.map = map;
        }

        @Override
        public final int size() {
            return map.size();
        }

        @Override
        public final boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public final void clear() {
            map.clear();
        }

        @Override
        public final Spliterator<T> spliterator() {
            int distinct = this instanceof Set ? Spliterator.DISTINCT : 0;
            return Spliterators.spliteratorUnknownSize(
                    iterator(), Spliterator.CONCURRENT | Spliterator.NONNULL | distinct);
        }

        @Override
        public final Object[] toArray() {
            return copy().toArray();
        }

        @Override
        public final <A> A[] toArray(A[] array) {
            return copy().toArray(array);
        }

        private List<T> copy() {
            List<T> copy = new ArrayList<>();
            forEach(copy::add);
            return copy;
        }

        final Iterator<T> entries(Function<Entry<byte[], byte[]>, T> form) {
            return new MapIterator<>(new Pages<>(map.bytes::entries), form, stored -> map.delete(stored.getKey()));
        }

        /** A consistent map keeps an entry whose value has changed since it was tested. */
        final boolean removeEntries(Predicate<Entry<K, V>> test) {
            boolean hasRemoved = false;
            for (Entry<K, V> entry : map.entrySet()) {
                hasRemoved |= test.test(entry) && map.removeEntry(entry.getKey(), entry.getValue());
            }
            return hasRemoved;
        }
    }

    private abstract static class SetView<K, V, T> extends View<K, V, T> implements Set<T> {
        SetView(MapView<K, V> map) {
            super(map);
        }

        @Override
        public final boolean removeAll(Collection<?> others) {
            boolean hasRemoved = false;
            for (Object other : others) {
                hasRemoved |= other != null && remove(other);
            }
            return hasRemoved;
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof Set<?> set && Set.copyOf(List.of(toArray())).equals(set);
        }

        @Override
        public final int hashCode() {
            return stream().mapToInt(Object::hashCode).sum();
        }
    }

    static final class Keys<K, V> extends SetView<K, V, K> {
        Keys(MapView<K, V> map) {
            super(map);
        }

        @Override
        public Iterator<K> iterator() {
            return new MapIterator<>(new Pages<>(map.bytes::keys), map.types::decodeKey, map::delete);
        }

        @Override
        public boolean contains(Object key) {
            return map.containsKey(key);
        }

        @Override
        public boolean remove(Object key) {
            return map.remove(key) != null;
        }
    }

    static final class Values<K, V> extends View<K, V, V> {
        Values(MapView<K, V> map) {
            super(map);
        }

        @Override
        public Iterator<V> iterator() {
            return entries(map.types::decodeValueOf);
        }

        @Override
        public boolean contains(Object value) {
            return map.containsValue(value);
        }

        @Override
        public boolean remove(Object value) {
            return map.entrySet().stream()
                    .anyMatch(entry -> map.types.isSame(value, entry.getValue())
                            && map.removeEntry(entry.getKey(), entry.getValue()));
        }

        @Override
        public boolean removeIf(Predicate<? super V> test) {
            Objects.requireNonNull(test, "test");
            return removeEntries(entry -> test.test(entry.getValue()));
        }
    }

    static final class Entries<K, V> extends SetView<K, V, Entry<K, V>> {
        Entries(MapView<K, V> map) {
            super(map);
        }

        @Override
        public Iterator<Entry<K, V>> iterator() {
            return entries(stored ->
                    new LiveEntry<>(map, map.types.decodeKey(stored.getKey()), map.types.decodeValueOf(stored)));
        }

        @Override
        public boolean contains(Object other) {
            if (!(other instanceof Entry<?, ?> entry) || entry.getKey() == null) {
                return false;
            }
            V stored = map.get(entry.getKey());
            return stored != null && map.types.isSame(entry.getValue(), stored);
        }

        @Override
        public boolean remove(Object other) {
            return other instanceof Entry<?, ?> entry
                    && entry.getKey() != null
                    && map.removeEntry(entry.getKey(), entry.getValue());
        }

        @Override
        public boolean removeIf(Predicate<? super Entry<K, V>> test) {
            return removeEntries(test::test);
        }
    }

    /** An entry whose {@code setValue} is a put. */
    private static final class LiveEntry<K, V> extends AbstractMap.SimpleEntry<K, V> {
        private static final long serialVersionUID = 1L;

        private final transient Map<K, V> map;

        LiveEntry(Map<K, V> map, K key, V value) {
            super(key, value);
            this.map = map;
        }

        @Override
        public V setValue(V value) {
            map.put(getKey(), value);
            return super.setValue(value);
        }
    }
}
