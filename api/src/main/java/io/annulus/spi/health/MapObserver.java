package io.annulus.spi.health;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteResult;
import io.annulus.api.version.Dot;
import java.util.function.BiConsumer;

/** Learns what the typed maps of one keyspace do with concurrent writes, so that the node can report lost updates. Any thread. */
public interface MapObserver {
    MapObserver NONE = new MapObserver() {};

    /** A keyspace that belongs to a node. */
    interface Source {
        MapObserver mapObserver();
    }

    static MapObserver of(Keyspace keyspace) {
        return keyspace instanceof Source source ? source.mapObserver() : NONE;
    }

    /** A compute that is not atomic begins. The result takes its read and its write, if both succeed. */
    default BiConsumer<ReadResult, WriteResult> computing(byte[] key) {
        return (seen, written) -> {};
    }

    /** A resolution has picked another sibling of the key than this one. */
    default void discarded(byte[] key, Dot sibling) {}
}
