package io.annulus.api;

/** The result of {@link Keyspace#outcome}. */
public enum WriteFate {
    /** W owners store the write, or a later one that has replaced it. This is final. */
    APPLIED,
    /** The write was not applied and never will be: all owners refuse it, including a retry with its id. This is final. */
    NOT_APPLIED,
    /** The outcome is still unknown. Ask again later, or retry the write with the same id. */
    UNKNOWN,
}
