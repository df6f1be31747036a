package io.annulus.api.admin;

import java.util.Objects;

/**
 * A node's progress in dropping the data of arcs that it no longer owns. An arc counts once for each keyspace.
 *
 * @param dropped arcs dropped since the node started; compaction frees their disk space shortly afterwards
 * @param pending arcs that were found to hold such data and are not dropped yet
 * @param problem what the pending arcs wait for; empty when nothing holds them up
 */
public record CleanupStatus(long dropped, int pending, String problem) {

    /** Nothing was dropped, and nothing is pending. */
    public static final CleanupStatus NONE = new CleanupStatus(0, 0, "");

    public CleanupStatus {
        Objects.requireNonNull(problem, "problem");
    }
}
