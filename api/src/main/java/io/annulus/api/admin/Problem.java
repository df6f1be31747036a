package io.annulus.api.admin;

import java.util.Objects;

/**
 * Something wrong with a node that an operator has to act on. It lasts as long as its cause.
 *
 * @param kind a stable name for programs and alerts: one of the constants here, or another, because later versions add kinds
 * @param impact what it means for the node
 * @param message what is wrong and what to do about it
 */
public record Problem(String kind, Impact impact, String message) {

    /** The event loop has died, or has been in one task for seconds. */
    public static final String LOOP = "loop";
    /** The transport has stopped, so the node cannot send or receive, or the path to a peer is too narrow for its packets. */
    public static final String TRANSPORT = "transport";
    /** A component or bundle of the node in Karaf is starting, has failed or is missing. */
    public static final String COMPONENT = "component";
    /** Callbacks of a consumer do not return. */
    public static final String CALLBACKS = "callbacks";
    /** The node has no ring, has one that conflicts with another, or is not admitted to reads. */
    public static final String STANDING = "standing";
    /** An operator has drained the node. */
    public static final String DRAIN = "drain";
    /** The node is stopping, or restarting because its configuration was updated. */
    public static final String STOPPING = "stopping";
    /** Too few owners are up and admitted for default reads. */
    public static final String READS = "reads";
    /** The storage rejects writes or lacks a resource, such as disk space. */
    public static final String STORAGE = "storage";

    /** The disk syncs slowly or not at all. */
    public static final String SLOW_DISK = "slow-disk";
    /** The disk does not sync at all. It is reported together with {@link #SLOW_DISK}. */
    public static final String HUNG_DISK = "hung-disk";
    /** Ranges of the disk are corrupt and not yet repaired. */
    public static final String CORRUPTION = "corruption";
    /** Hinted handoff makes no progress for an owner. */
    public static final String HINTS = "hints";
    /** A change of the ring makes no progress. */
    public static final String JOB = "job";
    /** No majority of the voters can be reached, so the ring cannot change. */
    public static final String VOTERS = "voters";
    /** The node has too few file descriptors or transport counters for the size of its ring. */
    public static final String RING_SIZE = "ring-size";
    /** Gossip has found a fault, such as a duplicate node name or a wrong clock. */
    public static final String MEMBERSHIP = "membership";

    /** A link to another region is down, paused, refused or far behind. */
    public static final String REGIONS = "regions";

    /** The last backup failed or is too old, or a restore is unfinished. */
    public static final String BACKUP = "backup";

    /** A typed map has discarded a concurrent {@code compute} within the last hour. */
    public static final String LOST_UPDATES = "lost-updates";

    /** What a problem means for the node, the worst first. */
    public enum Impact {
        /** The node does not serve, and a restart helps: liveness and readiness fail. */
        NEEDS_RESTART,
        /** The node does not serve, and a restart does not help: readiness fails. */
        NOT_SERVING,
        /** The node serves. */
        DEGRADED,
    }

    public Problem {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(impact, "impact");
        Objects.requireNonNull(message, "message");
    }

    /** A problem with which the node goes on serving. */
    public static Problem degraded(String kind, String message) {
        return new Problem(kind, Impact.DEGRADED, message);
    }

    /** Whether the node does not serve because of it. */
    public boolean stopsService() {
        return impact != Impact.DEGRADED;
    }
}
