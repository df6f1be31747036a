package io.annulus.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Finds the longest datagram that the path to one peer carries, as in packetization-layer path MTU discovery. Lengths are before encryption. Pure.
 *
 * <p>A round sends one probe and then a short marker. A marker that is answered without its probe counts against the length. A dead or slow peer
 * answers neither, so it never lowers the result, and a search takes round trips instead of timeouts.
 */
final class PathSearch {

    /** Aeron's frame alignment. */
    private static final int STEP = 32;

    private static final int MAX_MISSES = 3;

    /** Congestion can fail one search, but hardly this many in a row. */
    private static final int BLOCKED_SEARCHES = 3;

    /** The time for a marker's answer, and the least time between two searches. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long RAISE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final int least;
    private final int most;
    private int bytes;
    private int ceiling;

    /** The length that is being probed, or 0 between searches. */
    private int trying;

    private int misses;
    private boolean hasPassed;
    private int round;
    private long roundNanos;
    private long raisedNanos;
    private boolean hasLoss;
    private boolean isUsed;
    private int failedSearches;

    PathSearch(int least, int most, long nowNanos) {
        this.least = least;
        this.most = most;
        bytes = least;
        roundNanos = nowNanos - RETRY_NANOS;
        raise(nowNanos);
    }

    /** The length to use now. */
    int bytes() {
        return bytes;
    }

    int probeBytes() {
        return trying;
    }

    int round() {
        return round;
    }

    /** Whether even the least length has failed in the last search. */
    boolean needsFragments() {
        return failedSearches > 0;
    }

    boolean isBlocked() {
        return failedSearches >= BLOCKED_SEARCHES;
    }

    void onLoss() {
        hasLoss = true;
    }

    /** Only a path that carries long datagrams is worth probing for longer ones. */
    void onSent(int length) {
        isUsed |= length > least / 2;
    }

    /** The peer was heard. Returns whether to send a round. */
    boolean onHeard(long nowNanos) {
        if (nowNanos - roundNanos < RETRY_NANOS) {
            return false;
        }
        boolean isOld = nowNanos - raisedNanos >= RAISE_NANOS;
        if (trying == 0 && isOld && (isBlocked() || isUsed && bytes < most)) {
            raise(nowNanos);
        } else if (trying == 0 && (hasLoss || needsFragments() && !isBlocked())) {
            hasLoss = false;
            ceiling = needsFragments() ? most : bytes;
            tryNext(bytes);
        }
        return beginRound(nowNanos);
    }

    /** It may belong to an earlier round, because a marker can overtake its probe. */
    void onProbeAnswer(int length) {
        hasPassed |= length == trying;
    }

    /** Returns whether to send another round. */
    boolean onMarkerAnswer(int answered, long nowNanos) {
        if (trying == 0 || answered != round) {
            return false;
        }
        if (hasPassed) {
            bytes = trying;
            failedSearches = 0;
            tryNext(ceiling > bytes ? middle() : 0);
        } else if (++misses == MAX_MISSES) {
            onTooLong();
        }
        return beginRound(nowNanos);
    }

    private void onTooLong() {
        if (trying == least) {
            failedSearches = Math.min(BLOCKED_SEARCHES, failedSearches + 1);
            tryNext(0);
            return;
        }
        ceiling = trying - STEP;
        if (trying == bytes) {
            bytes = least;
        }
        tryNext(middle());
    }

    /** Rounds up. With nothing left above the length in use, that length itself is confirmed. */
    private int middle() {
        return bytes + ((ceiling - bytes) / STEP + 1) / 2 * STEP;
    }

    private void raise(long nowNanos) {
        raisedNanos = nowNanos;
        isUsed = false;
        ceiling = most;
        tryNext(most);
    }

    private void tryNext(int length) {
        trying = length;
        misses = 0;
        hasPassed = false;
    }

    private boolean beginRound(long nowNanos) {
        if (trying != 0) {
            round++;
            roundNanos = nowNanos;
        }
        return trying != 0;
    }
}
