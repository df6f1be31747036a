package io.annulus.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * What the two ends of a sparse stream agree on. Its data and heartbeats use the reserved value of Aeron's data header, which earlier
 * releases leave 0 and ignore:
 *
 * <pre>
 *  bits  what
 *     0  1: the stream is sparse
 *     1  1: the other bits acknowledge a stream in the opposite direction
 *  5-31  the same bits of the position up to which that stream was consumed
 * 32-63  its session id
 * </pre>
 */
final class SparseFormat {

    /** Aeron's minimum. */
    static final int TERM_BYTES = 64 << 10;

    /** The sender asks for a status message after this long without one. */
    static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** Either end takes the other for gone after this long. */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(18);

    /** How long an acknowledgement waits for a message to carry it. It should arrive before the sender's first heartbeat. */
    static final long ACK_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    static final long SPARSE = 1;

    private static final long HAS_ACK = 2;
    private static final int FLAGS = 31;

    private SparseFormat() {}

    static long ack(int sessionId, long position) {
        return (long) sessionId << Integer.SIZE | Integer.toUnsignedLong((int) position) | HAS_ACK | SPARSE;
    }

    static boolean isSparse(long reserved) {
        return (reserved & SPARSE) != 0;
    }

    static boolean hasAck(long reserved) {
        return (reserved & HAS_ACK) != 0;
    }

    static int sessionId(long reserved) {
        return (int) (reserved >>> Integer.SIZE);
    }

    static int position(long reserved) {
        return (int) reserved & ~FLAGS;
    }
}
