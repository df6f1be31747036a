package io.annulus.internal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The stored keys of named typed maps: {@code 0xFE "map/" NAME 0xFE KEY}. UTF-8 never contains 0xFE, so no text key looks like that, and no name's
 * prefix begins with another's. Pure.
 */
public final class NamedKeys {
    private static final int MOST_NAME_BYTES = 128;
    private static final byte MARK = (byte) 0xFE;
    private static final byte[] START = {MARK, 'm', 'a', 'p', '/'};

    /** The name of a map, and one of its keys as the map's codec wrote it. */
    public record Parts(String map, byte[] key) {}

    private NamedKeys() {}

    /** @throws IllegalArgumentException if the name is invalid */
    public static byte[] stored(String map, byte[] key) {
        byte[] name = map.getBytes(StandardCharsets.UTF_8);
        if (name.length == 0 || name.length > MOST_NAME_BYTES) {
            throw new IllegalArgumentException("Map name '" + map + "' has " + name.length
                    + " bytes in UTF-8. Use a name of 1 to " + MOST_NAME_BYTES + " bytes.");
        }
        if (!new String(name, StandardCharsets.UTF_8).equals(map)) {
            throw new IllegalArgumentException(
                    "Map name '" + map + "' has half of a surrogate pair, which UTF-8 cannot store. Use another name.");
        }
        return ByteBuffer.allocate(START.length + name.length + 1 + key.length)
                .put(START)
                .put(name)
                .put(MARK)
                .put(key)
                .array();
    }

    /** Whether a key begins like those of named maps. */
    public static boolean isReserved(byte[] stored) {
        return stored.length >= START.length && Arrays.equals(stored, 0, START.length, START, 0, START.length);
    }

    /** The inverse of {@link #stored}; empty for a key that it cannot have made. */
    public static Optional<Parts> split(byte[] stored) {
        if (!isReserved(stored)) {
            return Optional.empty();
        }
        int end = START.length;
        while (end < stored.length && stored[end] != MARK) {
            end++;
        }
        byte[] name = Arrays.copyOfRange(stored, START.length, end);
        String map = new String(name, StandardCharsets.UTF_8);
        boolean isValid = end < stored.length
                && name.length > 0
                && name.length <= MOST_NAME_BYTES
                && Arrays.equals(name, map.getBytes(StandardCharsets.UTF_8));
        return isValid
                ? Optional.of(new Parts(map, Arrays.copyOfRange(stored, end + 1, stored.length)))
                : Optional.empty();
    }
}
