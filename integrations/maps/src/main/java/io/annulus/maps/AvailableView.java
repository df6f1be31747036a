package io.annulus.maps;

/** An available map. It refuses the calls whose promise a partition could break. Any thread. */
final class AvailableView<K, V> extends MapView<K, V> {

    AvailableView(MapTypes<K, V> types, AvailableBytes bytes) {
        super(types, bytes);
    }

    @Override
    void requireUpdates(String call) {
        if (types.options().merge().isEmpty()) {
            throw new UnsupportedOperationException(
                    "Map '" + types.name() + "' is available, so " + call
                            + " on both sides of a partition would lose one result. Use Maps.consistent, or say how to combine two results: options -> options.withMerge(...).");
        }
    }

    @Override
    public V putIfAbsent(K key, V value) {
        throw refusal("putIfAbsent");
    }

    @Override
    public V replace(K key, V value) {
        throw refusal("replace");
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        throw refusal("replace");
    }

    @Override
    public boolean remove(Object key, Object expected) {
        throw refusal("remove(key, value)");
    }

    /** Like the removal through an iterator, it is a read and then a delete. */
    @Override
    boolean removeEntry(Object key, Object value) {
        V stored = get(key);
        boolean isPresent = stored != null && types.isSame(value, stored);
        if (isPresent) {
            delete(types.encodeKey(types.keyClass().cast(key)));
        }
        return isPresent;
    }

    private UnsupportedOperationException refusal(String call) {
        return new UnsupportedOperationException("Map '" + types.name() + "' is available, so " + call
                + " could succeed on both sides of a partition. Use Maps.consistent.");
    }
}
