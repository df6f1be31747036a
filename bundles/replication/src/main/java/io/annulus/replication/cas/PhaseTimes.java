package io.annulus.replication.cas;

import io.annulus.spi.consensus.Votes;

/** How long this node's phases have recently taken, so that load does not make them time out and run again. Owned by the event loop. */
final class PhaseTimes {
    private static final int WEIGHT = 8;
    private static final int MARGIN = 4;

    private double meanMillis;

    /** Only accepts count. Reads need no sync, and prepares also wait for other nodes' turns. */
    void took(long millis) {
        meanMillis += (millis - meanMillis) / WEIGHT;
    }

    long timeoutMillis() {
        return Math.min(Votes.PHASE_MILLIS, (long) (MARGIN * meanMillis));
    }
}
