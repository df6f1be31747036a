package io.annulus.api.map;

import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.spi.health.ClassLoaders;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Runs a map's codecs and its resolution of siblings, each with its own class loader. Any thread. */
record Conversion<K, V>(Codec<K> keys, Codec<V> values, Siblings<V> siblings) {
    Conversion {
        Objects.requireNonNull(keys, "keys");
        Objects.requireNonNull(values, "values");
        Objects.requireNonNull(siblings, "siblings");
    }

    byte[] key(K key) {
        Objects.requireNonNull(key, "key");
        return ClassLoaders.callWith(keys.classLoader(), () -> keys.encode(key));
    }

    K keyOf(byte[] bytes) {
        return ClassLoaders.callWith(keys.classLoader(), () -> keys.decode(bytes));
    }

    byte[] value(V value) {
        Objects.requireNonNull(value, "value");
        return ClassLoaders.callWith(values.classLoader(), () -> values.encode(value));
    }

    V valueOf(byte[] bytes) {
        return ClassLoaders.callWith(values.classLoader(), () -> values.decode(bytes));
    }

    Optional<V> valueOf(ReadResult result) {
        if (!(result instanceof ReadResult.Found found)) {
            return Optional.empty();
        }
        List<V> all = found.siblings().stream()
                .sorted(Comparator.comparingLong(Sibling::writtenMillis))
                .map(sibling -> valueOf(sibling.value()))
                .toList();
        return Optional.of(
                all.size() == 1
                        ? all.get(0)
                        : ClassLoaders.callWith(siblings.getClass().getClassLoader(), () -> siblings.resolve(all)));
    }
}
