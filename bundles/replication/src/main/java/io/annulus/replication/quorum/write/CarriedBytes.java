package io.annulus.replication.quorum.write;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Limits the bytes of the siblings that writes in flight carry along. A causal write logs and sends its key's whole record, but was admitted for
 * its own value only. Owned by the event loop.
 */
final class CarriedBytes {

    /** The limit on the number of writes is enough for smaller records, so large ones cannot delay them. */
    private static final int SMALL_BYTES = 4 << 10;

    private final LongSupplier mostBytes;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private long bytes;
    private boolean isResuming;

    CarriedBytes(LongSupplier mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** Whether a write may be composed on a record of this size now. */
    boolean hasRoomFor(int recordBytes) {
        return recordBytes <= SMALL_BYTES || hasRoom();
    }

    /** Runs a task when there is room again, in order of arrival. */
    void await(Runnable task) {
        waiting.add(task);
    }

    long bytes() {
        return bytes;
    }

    void add(long more) {
        bytes += more;
    }

    /** A resumed write may end at once, which must not deepen the stack. */
    void remove(long fewer) {
        bytes -= fewer;
        if (isResuming) {
            return;
        }
        isResuming = true;
        try {
            while (!waiting.isEmpty() && hasRoom()) {
                waiting.remove().run();
            }
        } finally {
            isResuming = false;
        }
    }

    private boolean hasRoom() {
        return bytes <= mostBytes.getAsLong();
    }
}
