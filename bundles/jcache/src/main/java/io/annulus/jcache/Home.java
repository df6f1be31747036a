package io.annulus.jcache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The stored decision on where a cache keeps its entries. The package's description has its format.
 *
 * @param isSettled false while nodes may still use the former home
 * @param maxTtlMillis the greatest TTL of the keyspace, or 0
 * @param keyspace empty for the provider's shared keyspace
 */
record Home(boolean isSettled, long maxTtlMillis, int maxValueBytes, String keyspace) {
    static final Home SHARED = new Home(true, 0, 0, "");

    private static final byte MOVING = 3;
    private static final byte SETTLED = 4;
    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;

    /** Empty if the bytes have another format. */
    static Optional<Home> decode(byte[] bytes) {
        if (bytes.length < HEADER_BYTES || bytes[0] != MOVING && bytes[0] != SETTLED) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return Optional.of(new Home(
                in.get() == SETTLED,
                in.getLong(),
                in.getInt(),
                StandardCharsets.UTF_8.decode(in).toString()));
    }

    byte[] encode() {
        byte[] name = keyspace.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + name.length)
                .put(isSettled ? SETTLED : MOVING)
                .putLong(maxTtlMillis)
                .putInt(maxValueBytes)
                .put(name)
                .array();
    }

    boolean isShared() {
        return keyspace.isEmpty();
    }

    Home moving() {
        return new Home(false, maxTtlMillis, maxValueBytes, keyspace);
    }

    Home settled() {
        return new Home(true, maxTtlMillis, maxValueBytes, keyspace);
    }
}
