package io.annulus.transport.aeron;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides which NAKs of one stream are answered. A receiver keeps reporting a gap while the retransmission waits in its own socket, and
 * each further copy would lengthen that queue. The pause before the same data is sent again therefore doubles, and resets when the
 * gap shrinks. Loop only.
 */
final class Retransmissions {

    /** Just above the 10 ms in which Aeron ignores a repeated NAK. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(12);

    private static final long MAX_PAUSE_NANOS = 32 * MIN_PAUSE_NANOS;

    record Gap(int termId, int offset, int bytes) {

        private boolean startsIn(Gap other) {
            return termId == other.termId && offset >= other.offset && offset - other.offset < other.bytes;
        }
    }

    private Optional<Gap> reported = Optional.empty();

    /** The part of the last retransmission that is not known to have arrived. */
    private Gap sent = new Gap(0, 0, 0);

    private long sinceNanos;
    private long pauseNanos;

    /** A receiver always reports its first gap, so this outdates the previous report. */
    void report(Gap gap) {
        reported = Optional.of(gap);
    }

    /** What the socket did not take cannot be waiting at the receiver. */
    void onRefusedSend() {
        pauseNanos = MIN_PAUSE_NANOS;
    }

    /** The gap to retransmit now. A report that comes too early is dropped, because the receiver repeats it. */
    Optional<Gap> take(long nowNanos) {
        Optional<Gap> due = reported.filter(gap -> admit(gap, nowNanos));
        reported = Optional.empty();
        return due;
    }

    private boolean admit(Gap gap, long nowNanos) {
        if (!gap.startsIn(sent)) {
            await(gap, MIN_PAUSE_NANOS, nowNanos);
            return true;
        }
        int arrived = gap.offset - sent.offset;
        if (arrived > 0) {
            await(new Gap(sent.termId, gap.offset, sent.bytes - arrived), MIN_PAUSE_NANOS, nowNanos);
            return false;
        }
        boolean isDue = nowNanos - sinceNanos >= pauseNanos;
        if (isDue) {
            await(gap, Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos), nowNanos);
        }
        return isDue;
    }

    private void await(Gap data, long nanos, long nowNanos) {
        sent = data;
        pauseNanos = nanos;
        sinceNanos = nowNanos;
    }
}
