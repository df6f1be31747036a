package io.annulus.api;

/** The kinds of client operation in statistics. */
public enum Operation {
    /** Reads. */
    GET,
    /** Writes. */
    PUT,
    /** Deletes. */
    DELETE,
    /** Calls of {@link Keyspace#outcome}. */
    OUTCOME,
    /** Calls of {@link Annulus#endpoints}. */
    ENDPOINTS,
}
