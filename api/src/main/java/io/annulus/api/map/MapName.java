package io.annulus.api.map;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys that belong to one map. Those of a named map are stored as {@code 0xFE "map/" NAME 0xFE KEY}, and the unnamed map has all others.
 * UTF-8 never contains 0xFE, so no text key looks like that, and no name's prefix begins with another's. Immutable.
 */
final class MapName {
    static final MapName NONE = new MapName(new byte[0]);

    private static final int MOST_BYTES = 128;
    private static final byte MARK = (byte) 0xFE;
    private static final byte[] NAMED = {MARK, 'm', 'a', 'p', '/'};

    private final byte[] prefix;

    private MapName(byte[] prefix) {
        this.prefix = prefix;
    }

    static MapName of(String name) {
        byte[] bytes = Codecs.STRING.encode(name);
        if (bytes.length == 0 || bytes.length > MOST_BYTES) {
            throw new IllegalArgumentException("Map name '" + name + "' has " + bytes.length
                    + " bytes in UTF-8. Use a name of 1 to " + MOST_BYTES + " bytes.");
        }
        return new MapName(ByteBuffer.allocate(NAMED.length + bytes.length + 1)
                .put(NAMED)
                .put(bytes)
                .put(MARK)
                .array());
    }

    boolean owns(byte[] stored) {
        return prefix.length == 0 ? !startsWith(stored, NAMED) : startsWith(stored, prefix);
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
