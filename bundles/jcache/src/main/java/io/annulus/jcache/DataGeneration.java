package io.annulus.jcache;

import io.annulus.api.Keyspace;
import io.annulus.spi.health.Blocking;
import io.annulus.spi.ring.Generation;

/**
 * Identifies a keyspace's data between two truncations, without access to the ring.
 *
 * @param id as in {@link io.annulus.api.bulk.DataIdentity}; 0 if a decorator of the keyspace does not report it
 */
record DataGeneration(long id) {
    /** What this node serves now. It blocks, but sends no message. */
    static DataGeneration of(Keyspace keyspace) {
        try {
            return new DataGeneration(
                    Blocking.await(keyspace.records().identity()).generation());
        } catch (UnsupportedOperationException earlierRelease) {
            return new DataGeneration(0);
        }
    }

    /** What the store reports before any truncation. */
    static DataGeneration firstOf(Keyspace keyspace) {
        return new DataGeneration(Generation.FIRST.id(keyspace.settings().name()));
    }

    /** False if that is unknown. */
    boolean lastsIn(Keyspace keyspace) {
        return id != 0 && equals(of(keyspace));
    }
}
