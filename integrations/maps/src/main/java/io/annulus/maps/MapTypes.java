package io.annulus.maps;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.map.Codec;
import io.annulus.api.map.MapOptions;
import io.annulus.api.map.Siblings;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.map.MapDescription;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/** Converts the keys and values of one map, each with the class loader of its codec. Any thread. */
record MapTypes<K, V>(
        String name, Class<K> keyClass, Class<V> valueClass, Codec<K> keys, Codec<V> values, MapOptions<K, V> options) {

    /** What the ring records. Another codec gives other bytes, so its presence is part of a type. */
    String label() {
        return MapDescription.types(
                label(options.keyType(), keyClass, options.keyCodec()),
                label(options.valueType(), valueClass, options.valueCodec()));
    }

    private static String label(Optional<String> given, Class<?> type, Optional<?> codec) {
        String encoding = type.isEnum() ? MapDescription.ENUM : "";
        return given.orElseGet(type::getTypeName) + (codec.isPresent() ? MapDescription.OWN_CODEC : encoding);
    }

    byte[] encodeKey(K key) {
        Objects.requireNonNull(key, "key");
        return ClassLoaders.callWith(keys.classLoader(), () -> keys.encode(key));
    }

    /** Empty if the map cannot have such a key. */
    Optional<byte[]> encodeQuery(Object key) {
        return Optional.of(Objects.requireNonNull(key, "key"))
                .filter(keyClass::isInstance)
                .map(own -> encodeKey(keyClass.cast(own)))
                .filter(bytes -> bytes.length <= KeyspaceSettings.MAX_KEY_BYTES);
    }

    byte[] encodeValue(V value) {
        Objects.requireNonNull(value, "value");
        return ClassLoaders.callWith(values.classLoader(), () -> values.encode(value));
    }

    K decodeKey(byte[] bytes) {
        return decode(keys, keyClass, () -> "a key", bytes);
    }

    V decodeValue(byte[] bytes) {
        return decode(values, valueClass, () -> "a value", bytes);
    }

    /** For a caller that has not named the key, so the error does. */
    V decodeValueOf(Map.Entry<byte[], byte[]> entry) {
        Supplier<String> what = () -> "a value under key '" + new String(entry.getKey(), StandardCharsets.UTF_8) + "'";
        return decode(values, valueClass, what, entry.getValue());
    }

    private <T> T decode(Codec<T> codec, Class<T> type, Supplier<String> what, byte[] bytes) {
        try {
            return ClassLoaders.callWith(codec.classLoader(), () -> codec.decode(bytes));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Map '" + name + "' has " + what.get() + " that is no " + type.getTypeName() + ". Cause: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Values are copies, so a class without {@code equals} is compared by its encoding. */
    boolean isSame(Object expected, V stored) {
        return valueClass.isInstance(expected)
                && (expected.equals(stored)
                        || Arrays.equals(encodeValue(valueClass.cast(expected)), encodeValue(stored)));
    }

    /** Without a merge function the map makes no updates, so only another program can have left a conflict. */
    Siblings<byte[]> siblings() {
        return options.merge().map(this::merging).orElseGet(Siblings::newest);
    }

    private Siblings<byte[]> merging(BinaryOperator<V> merge) {
        return Siblings.merge((left, right) -> ClassLoaders.callWith(
                merge.getClass().getClassLoader(),
                () -> encodeValue(merge.apply(decodeValue(left), decodeValue(right)))));
    }
}
