package io.annulus.api.map;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;

/**
 * The options of a map from {@link Maps}. The TTL, the codecs and the merge function apply to the returned object, so give every node the same.
 *
 * @param ttl the time to live after each write
 * @param copies the replication factor N; 3 if empty
 * @param keyCodec replaces the default encoding of keys
 * @param valueCodec replaces the default encoding of values
 * @param merge combines the results of updates on both sides of a partition
 * @param keyType the name under which the map records its type of keys; the name of the class if empty
 * @param valueType the same for its values
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record MapOptions<K, V>(
        Optional<Duration> ttl,
        OptionalInt copies,
        Optional<Codec<K>> keyCodec,
        Optional<Codec<V>> valueCodec,
        Optional<BinaryOperator<V>> merge,
        Optional<String> keyType,
        Optional<String> valueType) {

    public MapOptions {
        ttl.ifPresent(MapOptions::millisOf);
        if (copies.orElse(1) < 1 || copies.orElse(1) > KeyspaceSettings.MAX_COPIES) {
            throw new IllegalArgumentException("A map cannot have " + copies.getAsInt() + " copies. Use 1 to "
                    + KeyspaceSettings.MAX_COPIES + ".");
        }
        Objects.requireNonNull(keyCodec, "keyCodec");
        Objects.requireNonNull(valueCodec, "valueCodec");
        Objects.requireNonNull(merge, "merge");
        Objects.requireNonNull(keyType, "keyType");
        Objects.requireNonNull(valueType, "valueType");
    }

    /** No option. */
    public static <K, V> MapOptions<K, V> defaults() {
        return new MapOptions<>(
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Each write of a key lets its value live for so long, from 1 ms to 100 years. */
    public MapOptions<K, V> withTtl(Duration time) {
        return new MapOptions<>(Optional.of(time), copies, keyCodec, valueCodec, merge, keyType, valueType);
    }

    /** The map is created with this replication factor. Only {@code kv:keyspace-alter} changes it afterwards. */
    public MapOptions<K, V> withCopies(int count) {
        return new MapOptions<>(ttl, OptionalInt.of(count), keyCodec, valueCodec, merge, keyType, valueType);
    }

    public MapOptions<K, V> withKeyCodec(Codec<K> codec) {
        return new MapOptions<>(ttl, copies, Optional.of(codec), valueCodec, merge, keyType, valueType);
    }

    public MapOptions<K, V> withValueCodec(Codec<V> codec) {
        return new MapOptions<>(ttl, copies, keyCodec, Optional.of(codec), merge, keyType, valueType);
    }

    /**
     * Lets an available map compute. If both sides of a partition have updated a key, its value is this function of their results, such as the
     * union of two sets. It should be commutative, associative and idempotent. A put still overwrites.
     */
    public MapOptions<K, V> withMerge(BinaryOperator<V> function) {
        return new MapOptions<>(ttl, copies, keyCodec, valueCodec, Optional.of(function), keyType, valueType);
    }

    /** Opens a map that was created with classes of other names, as after renaming or moving them. */
    public MapOptions<K, V> withTypeNames(String keys, String values) {
        return new MapOptions<>(ttl, copies, keyCodec, valueCodec, merge, Optional.of(keys), Optional.of(values));
    }

    /** The TTL in milliseconds, or 0 for none. */
    public long ttlMillis() {
        return ttl.map(MapOptions::millisOf).orElse(0L);
    }

    private static long millisOf(Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0
                || time.compareTo(Duration.ofMillis(WriteOptions.MAX_TTL_MILLIS)) > 0) {
            throw new IllegalArgumentException("A TTL of " + time + " is out of range. Use 1 ms to 100 years.");
        }
        return time.toMillis();
    }
}
