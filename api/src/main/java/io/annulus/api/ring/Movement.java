package io.annulus.api.ring;

import java.util.Objects;

/**
 * A change of who owns what, under way.
 *
 * @param id the id of its job: the epoch of the ring with which that first began
 * @param phase how far it is
 * @param paused whether nobody copies for the time being
 * @param bytesPerSecond how much each node may take in a second at most
 */
public record Movement(long id, Phase phase, boolean paused, long bytesPerSecond) {

    /** The phases in their order; each begins with an epoch of its own. */
    public enum Phase {
        /** Writes go to old and new owners, reads to the old; the new ones copy what was written before. */
        COPYING,
        /** The new owners hold all: reads go to them, writes still to both, until no reader asks the old ones any more. */
        SWITCHED,
    }

    public Movement {
        Objects.requireNonNull(phase, "phase");
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException(
                    "The streaming rate limit must be at least 1 byte per second, but is " + bytesPerSecond + ".");
        }
    }
}
