package io.annulus.replication.replica;

import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.SystemStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * For each linearizable keyspace, the highest ballot of a key that this node has purged. Every key counts as having promised it, so a purge
 * neither breaks a promise nor lets a version sink. Owned by the event loop.
 *
 * <p>Value {@code ballot-floors} of the system store, big endian: for each keyspace a u8 length, its name in ASCII, and the i64 number.
 */
public final class BallotFloors {
    private static final String NAME = "ballot-floors";

    private final SystemStore system;
    private final Map<String, Long> floors = new TreeMap<>();

    public BallotFloors(SystemStore system) {
        this.system = system;
        for (ByteBuffer in = ByteBuffer.wrap(system.read(NAME).orElse(new byte[0])); in.hasRemaining(); ) {
            byte[] name = new byte[in.get()];
            in.get(name);
            floors.put(new String(name, StandardCharsets.US_ASCII), in.getLong());
        }
    }

    public long of(String keyspace) {
        return floors.getOrDefault(keyspace, 0L);
    }

    /** Raises a floor at once, and completes when it is on disk. */
    public void raise(String keyspace, long number, Completion<String> stored) {
        floors.merge(keyspace, number, Math::max);
        ByteBuffer out = ByteBuffer.allocate(floors.keySet().stream()
                .mapToInt(name -> 1 + name.length() + Long.BYTES)
                .sum());
        floors.forEach((name, floor) -> out.put((byte) name.length())
                .put(name.getBytes(StandardCharsets.US_ASCII))
                .putLong(floor));
        system.write(NAME, out.array(), stored);
    }
}
