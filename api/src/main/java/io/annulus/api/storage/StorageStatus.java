package io.annulus.api.storage;

import java.util.Objects;

/**
 * The health of the storage engine.
 *
 * @param state whether it accepts writes
 * @param cause one sentence on what is wrong; empty if it is healthy
 * @param diskBytes the size of all files
 * @param memtableBytes the size of the memtables
 * @param sstables the number of SSTables
 */
public record StorageStatus(State state, String cause, long diskBytes, long memtableBytes, int sstables) {

    /** Whether the engine takes writes. */
    public enum State {
        /** Reads and writes. */
        OPEN,
        /** The commit log has failed. Reads work, but no write is acknowledged until the node restarts. */
        FENCED,
        /** Closed. */
        CLOSED,
    }

    public StorageStatus {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(cause, "cause");
    }
}
