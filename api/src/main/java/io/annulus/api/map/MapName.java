package io.annulus.api.map;

import io.annulus.internal.NamedKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The keys that belong to one map. A named map has its {@link NamedKeys}, and the unnamed map has all others. Immutable. */
final class MapName {
    static final MapName NONE = new MapName(new byte[0]);

    private final byte[] prefix;

    private MapName(byte[] prefix) {
        this.prefix = prefix;
    }

    static MapName of(String name) {
        return new MapName(NamedKeys.stored(name, new byte[0]));
    }

    boolean owns(byte[] stored) {
        return prefix.length == 0 ? !NamedKeys.isReserved(stored) : startsWith(stored, prefix);
    }

    byte[] stored(byte[] key) {
        byte[] stored = ByteBuffer.allocate(prefix.length + key.length)
                .put(prefix)
                .put(key)
                .array();
        if (!owns(stored)) {
            throw new IllegalArgumentException(
                    "The key begins with 0xFE and 'map/', like the keys of named maps. Use a named map, which takes any key, or the Keyspace.");
        }
        return stored;
    }

    byte[] keyOf(byte[] stored) {
        return Arrays.copyOfRange(stored, prefix.length, stored.length);
    }

    private static boolean startsWith(byte[] bytes, byte[] start) {
        return bytes.length >= start.length && Arrays.equals(bytes, 0, start.length, start, 0, start.length);
    }
}
