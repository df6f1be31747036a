package io.annulus.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Repeats a status message that little data has followed. A turn can consume a whole window and acknowledge it in one message. If that is lost,
 * the sender waits 500 ms for the periodic one. Loop only.
 */
final class StatusRepeats {

    static final int REPEATS = 3;
    static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private long acknowledged;
    private long received;
    private long dueNanos;
    private int left;

    /**
     * Returns whether to send a status message now.
     *
     * @param statusPosition the stream position in the last status message
     * @param receivedPosition the highest position that the sender is known to have sent
     * @param minStepBytes a message that acknowledges less is not repeated
     */
    boolean isDue(long statusPosition, long receivedPosition, int minStepBytes, long nowNanos) {
        if (statusPosition - acknowledged >= minStepBytes) {
            left = REPEATS;
            dueNanos = nowNanos + INTERVAL_NANOS;
        } else if (receivedPosition - received >= minStepBytes) {
            // Enough data for another status message of Aeron's own.
            left = 0;
        }
        if (statusPosition != acknowledged) {
            acknowledged = statusPosition;
            received = receivedPosition;
        }
        if (left == 0 || nowNanos - dueNanos < 0) {
            return false;
        }
        left--;
        dueNanos = nowNanos + INTERVAL_NANOS;
        return true;
    }

    boolean isPending() {
        return left > 0;
    }
}
