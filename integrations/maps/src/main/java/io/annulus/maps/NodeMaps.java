package io.annulus.maps;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.map.ConsistentMap;
import io.annulus.api.map.MapOptions;
import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import io.annulus.internal.task.Blocking;
import io.annulus.maps.codec.DefaultCodecs;
import io.annulus.spi.map.MapHost;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The maps of one consumer of a node. Any thread. */
public final class NodeMaps implements Maps {
    private final MapHost host;
    private final DefaultCodecs codecs = new DefaultCodecs();
    private final WriteOrder order = new WriteOrder();

    public NodeMaps(MapHost host) {
        this.host = host;
    }

    @Override
    public <K, V> ConsistentMap<K, V> consistent(
            String name, Class<K> keys, Class<V> values, UnaryOperator<MapOptions<K, V>> options) {
        MapOptions<K, V> chosen = options.apply(MapOptions.defaults());
        if (chosen.merge().isPresent()) {
            throw new IllegalArgumentException(
                    "Map '" + name
                            + "' is consistent, so it has no conflicts to merge. Remove the merge function, or use an available map.");
        }
        MapTypes<K, V> types = typesOf(name, keys, values, chosen);
        return new ConsistentView<>(types, new ConsistentBytes(open(KeyspaceMode.LINEARIZABLE, types), order));
    }

    @Override
    public <K, V> SharedMap<K, V> available(
            String name, Class<K> keys, Class<V> values, UnaryOperator<MapOptions<K, V>> options) {
        MapTypes<K, V> types = typesOf(name, keys, values, options.apply(MapOptions.defaults()));
        return new AvailableView<>(
                types, new AvailableBytes(open(KeyspaceMode.CAUSAL, types), order, types.siblings()));
    }

    /** Ends the consumer's calls and listeners. */
    public void close() {
        host.close();
    }

    private <K, V> MapTypes<K, V> typesOf(String name, Class<K> keys, Class<V> values, MapOptions<K, V> options) {
        return new MapTypes<>(
                Objects.requireNonNull(name, "name"),
                Objects.requireNonNull(keys, "keys"),
                Objects.requireNonNull(values, "values"),
                options.keyCodec().orElseGet(() -> codecs.ofKeys(keys)),
                options.valueCodec().orElseGet(() -> codecs.ofValues(values)),
                options);
    }

    private MapKeyspace open(KeyspaceMode mode, MapTypes<?, ?> types) {
        MapKeyspace keyspace = new MapKeyspace(host, types.name(), mode, types.label());
        Blocking.await(new MapOpening(keyspace, types).start());
        return keyspace;
    }
}
