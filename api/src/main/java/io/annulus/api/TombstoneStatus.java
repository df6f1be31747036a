package io.annulus.api;

import java.util.Objects;

/**
 * The progress of the tombstone purge for the keys of which a node is the first owner.
 *
 * @param forgotten tombstones purged since the node started
 * @param waiting tombstones that all owners hold and will purge soon
 * @param problem one sentence on what blocks the purge of others, or empty
 * @param outdated whether the node was cut off for so long that it answers no reads until it has confirmed its ring
 * @param idleMillis the age from which a value that only a stale holder knows is held back; 0 for none
 */
public record TombstoneStatus(long forgotten, long waiting, String problem, boolean outdated, long idleMillis) {

    /** The status before the first round of purge. */
    public static final TombstoneStatus NONE = new TombstoneStatus(0, 0, "", false, 0);

    public TombstoneStatus {
        Objects.requireNonNull(problem, "problem");
    }
}
