package io.annulus.api;

import java.util.Objects;

/**
 * The progress of a {@linkplain Annulus#drain drain}.
 *
 * @param phase the current phase
 * @param operations client operations in flight
 * @param hints the hints stored for owners that are up; 0 before their phase
 * @param problem why some work is unfinished, or empty. The node can be stopped in either case
 */
public record DrainStatus(Phase phase, int operations, long hints, String problem) {

    /** The node is not draining. */
    public static final DrainStatus NONE = new DrainStatus(Phase.NONE, 0, 0, "");

    /** The phases of a drain, in order. */
    public enum Phase {
        /** The node is not draining, and serves. */
        NONE,
        /** It unregisters its keyspace services, then refuses new operations, and finishes those in flight. */
        OPERATIONS,
        /** It delivers its hints. */
        HINTS,
        /** It flushes its memtables, so that the next start has little commit log to replay. */
        FLUSH,
        /** It is ready to stop, and remains a replica until then. */
        DONE,
    }

    public DrainStatus {
        Objects.requireNonNull(phase, "phase");
        Objects.requireNonNull(problem, "problem");
    }
}
