package io.annulus.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the path to a peer is good enough for long datagrams. One lost packet loses a whole long datagram, and if no data follows,
 * only the heartbeat 100 ms later reveals that. Every loss therefore pauses them. Loop only.
 */
final class LossBackoff {

    static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(64);

    /** This many long datagrams save more time than one loss can cost. The pause grows after fewer. */
    static final int PAYING_DATAGRAMS = 8192;

    private static final int GROWTH = 4;

    private long pauseNanos;
    private long resumeNanos;
    private long sent;

    LossBackoff(long nowNanos) {
        resumeNanos = nowNanos;
    }

    boolean allowsLong(long nowNanos) {
        return nowNanos - resumeNanos >= 0;
    }

    void onLongDatagram() {
        sent++;
    }

    /** Records a lost or refused datagram of any length. */
    void onLoss(long nowNanos) {
        if (sent > 0) {
            long grown = sent < PAYING_DATAGRAMS ? GROWTH * pauseNanos : 0;
            pauseNanos = Math.max(MIN_PAUSE_NANOS, Math.min(MAX_PAUSE_NANOS, grown));
            resumeNanos = nowNanos + pauseNanos;
            sent = 0;
        } else if (resumeNanos - nowNanos < MIN_PAUSE_NANOS) {
            resumeNanos = nowNanos + MIN_PAUSE_NANOS;
        }
    }
}
