package io.annulus.api.map;

import java.util.function.UnaryOperator;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The maps that all nodes share. In OSGi it is a service, and an embedded node returns it from {@code maps()}. Thread-safe.
 *
 * <pre>{@code
 * ConcurrentMap<String, Long> stock = maps.consistent("stock", String.class, Long.class);
 * Map<String, Cart> carts = maps.available("carts", String.class, Cart.class);
 * }</pre>
 *
 * <p>The first call with a name creates the map on all nodes, as a keyspace of that name, and needs a majority of the voters. A repeated call is
 * cheap and asks no other node. A name has 1 to 63 letters, digits, '-' or '_', and begins with a letter.
 *
 * <p>Strings, numbers, UUIDs, enums and times are stored as text, and byte arrays as they are. Records and other classes are stored as the JSON of
 * their fields, except the transient ones. Two keys are the same if their fields are.
 *
 * <p>Each method throws an {@link IllegalArgumentException} if the name is invalid or the map exists with other types or the other guarantee, and
 * an {@link io.annulus.api.AnnulusException} if the map could not be created in 30 s.
 */
@ProviderType
public interface Maps {

    /** A map on which every call is atomic and sees all earlier ones. A call needs a majority of its key's owners. */
    default <K, V> ConsistentMap<K, V> consistent(String name, Class<K> keys, Class<V> values) {
        return consistent(name, keys, values, UnaryOperator.identity());
    }

    /** The same with options, such as {@code options -> options.withTtl(Duration.ofHours(1))}. */
    <K, V> ConsistentMap<K, V> consistent(
            String name, Class<K> keys, Class<V> values, UnaryOperator<MapOptions<K, V>> options);

    /**
     * A map that stays writable during outages and partitions. While a majority of a key's owners can be reached, a get returns the most recent
     * value. Otherwise calls use the nodes that are left: a get may return an older value or none, a write may have one copy until the others
     * return, and of two puts the later one wins.
     *
     * <p>It throws an {@link UnsupportedOperationException} for {@code putIfAbsent}, {@code replace} and {@code remove(key, value)}, because both
     * sides of a partition could succeed. It does the same for {@code merge}, {@code replaceAll} and the {@code compute} methods unless it has a
     * {@linkplain MapOptions#withMerge merge function}, because the update of one side would be lost.
     */
    default <K, V> SharedMap<K, V> available(String name, Class<K> keys, Class<V> values) {
        return available(name, keys, values, UnaryOperator.identity());
    }

    /** The same with options, such as {@code options -> options.withMerge(Cart::union)}. */
    <K, V> SharedMap<K, V> available(
            String name, Class<K> keys, Class<V> values, UnaryOperator<MapOptions<K, V>> options);
}
