package io.annulus.api.region;

import java.util.Locale;

/**
 * The state of a link, on one node or in the whole region. It describes only what this region sends.
 *
 * @param lagMillis for how long a write may have waited that the other region has not confirmed: in a backlog, as a hint, for a full sync,
 *     or on a node that is down. It is 0 only if there is no such write
 * @param lagBytes an estimate of the bytes of such writes
 * @param lastSyncMillis the wall time at which the last full sync ended, 0 if none has
 * @param sentBytes what went over the link since the start of the nodes, after compression
 * @param problem what holds the link up and what to do; empty if nothing does
 */
public record LinkStatus(
        RegionLink link,
        State state,
        long lagMillis,
        long lagBytes,
        long lastSyncMillis,
        long sentBytes,
        String problem) {

    /** The states of a link, the best first. */
    public enum State {
        UP,
        /** A full sync is running. Writes are sent meanwhile. */
        SYNCING,
        /** The other region is reachable, but does not take some or all keyspaces. */
        REFUSED,
        DOWN,
        PAUSED;

        /** The name in commands and metrics. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The status of two nodes together. */
    public LinkStatus with(LinkStatus other) {
        LinkStatus worse = other.state.compareTo(state) > 0 || other.state == state && problem.isEmpty() ? other : this;
        return new LinkStatus(
                link,
                worse.state,
                Math.max(lagMillis, other.lagMillis),
                lagBytes + other.lagBytes,
                Math.min(lastSyncMillis, other.lastSyncMillis),
                sentBytes + other.sentBytes,
                worse.problem);
    }
}
