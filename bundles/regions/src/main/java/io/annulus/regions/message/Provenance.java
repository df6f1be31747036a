package io.annulus.regions.message;

import java.util.List;

/**
 * For what a region can vouch in the values that it has sent. Immutable.
 *
 * @param followed the third regions of which it has missed no purge, up to its own time of purge
 * @param emptiedMillis the wall time at which its keyspace was last empty, or 0; it knows nothing about what it sent before
 */
public record Provenance(List<String> followed, long emptiedMillis) {
    /** Also that of a region which does not report one. */
    public static final Provenance NONE = new Provenance(List.of(), 0);

    public Provenance {
        followed = List.copyOf(followed);
    }
}
