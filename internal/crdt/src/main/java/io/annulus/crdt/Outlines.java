package io.annulus.crdt;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The outlines of the large sets that were changed last. Owned by the event loop. */
final class Outlines {
    /** For one keyspace: enough for 2 million elements. */
    private static final long MOST_BYTES = 8 << 20;

    private final Map<ByteBuffer, Outline> byKey = new LinkedHashMap<>();
    private long bytes;

    /** Removes a key's outline, which then belongs to the caller. */
    Optional<Outline> take(byte[] key) {
        Optional<Outline> outline = Optional.ofNullable(byKey.remove(ByteBuffer.wrap(key)));
        bytes -= outline.map(Outline::bytes).orElse(0L);
        return outline;
    }

    void put(byte[] key, Outline outline) {
        byKey.put(ByteBuffer.wrap(key), outline);
        bytes += outline.bytes();
        while (bytes > MOST_BYTES) {
            take(byKey.keySet().iterator().next().array());
        }
    }
}
