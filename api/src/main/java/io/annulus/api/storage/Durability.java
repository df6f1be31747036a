package io.annulus.api.storage;

/** How durable a write is when a replica acknowledges it. */
public enum Durability {
    /** It is only in memory. */
    MEMORY,
    /** It is in the commit log, which is not yet synced. */
    WRITTEN,
    /** It is in the commit log, which is synced to disk. */
    SYNCED,
}
