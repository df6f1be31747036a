package io.annulus.transport.aeron;

/**
 * How many messages of one class a turn of the loop takes. Each operation that a turn starts brings several replies. With a fixed number, a node that is
 * short of CPU would start more than it finishes, and the replies would queue until their requests time out. Loop only.
 */
final class TurnLength {
    /** A shorter backlog is a burst, which short turns pass on to the other nodes sooner. */
    private static final long BACKLOG_NANOS = 10_000_000;

    private static final long HOLD_NANOS = 100_000_000;

    /** The bytes of the shortest turn. They grow with its messages. */
    private static final int LEAST_BYTES = 128 << 10;

    private final int least;
    private final int most;
    private int messages;
    private long drainedNanos;
    private long changedNanos;
    private boolean hadBacklog;

    TurnLength(int least, int most) {
        this.least = least;
        this.most = most;
        this.messages = least;
    }

    int messages() {
        return messages;
    }

    /** A turn takes no further message after this many bytes. */
    int bytes() {
        return LEAST_BYTES * (messages / least);
    }

    void turnEnded(long nowNanos, int taken, int takenBytes) {
        boolean hasBacklog = taken >= messages || takenBytes >= bytes();
        if (!hasBacklog || !hadBacklog) {
            drainedNanos = nowNanos;
        }
        hadBacklog = hasBacklog;
        if (nowNanos - drainedNanos > BACKLOG_NANOS) {
            messages = Math.min(most, 2 * messages);
            changedNanos = nowNanos;
        } else if (nowNanos - changedNanos > HOLD_NANOS) {
            messages = Math.max(least, messages / 2);
            changedNanos = nowNanos;
        }
    }
}
