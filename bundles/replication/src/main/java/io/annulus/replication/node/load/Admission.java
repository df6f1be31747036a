package io.annulus.replication.node.load;

import io.annulus.spi.runtime.NodeRuntime;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Admits operations, bounded by their memory, and during an {@link Overload} by their number too. They then wait in {@link Window}s until they can
 * start. Consumers share the room: one with less than an equal part of it is admitted although it is full, so that a greedy one cannot keep others
 * out. All of them together hold at most twice the bounds. Any thread: a refusal costs the event loop nothing.
 */
public final class Admission {

    /** Operations are counted in the upper bits of one number and their bytes in the lower, so that one addition does both. */
    private static final int COUNT_SHIFT = 40;

    private static final long BYTES = (1L << COUNT_SHIFT) - 1;

    /** What an operation counts beside its key, value and context. Its objects take about twice that, as a write's value does. */
    private static final int OPERATION_BYTES = 256;

    /** Well within the bits of the count, at any size of the memory. */
    private static final int MOST_ADMITTED = 1 << 22;

    private static final int WEIGHT = 16;

    private static final long MAX_RETRY_MILLIS = 10_000;

    private final int mostOperations;
    private final long mostBytes;
    private final long windowBytes;
    private final Overload overload;

    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger busy = new AtomicInteger();
    private final LongAdder refused = new LongAdder();

    /** Written on the event loop, read by any thread. */
    private volatile long meanNanos;

    /** Written on the event loop, read by any thread. */
    private volatile int meanAnswerBytes;

    /**
     * A bound.
     *
     * @param mostOperations how many may run at a time
     * @param mostBytes bytes of keys, values and contexts
     * @param queueBytes what the smallest queue on the way to a replica's disk holds
     */
    public Admission(NodeRuntime runtime, int mostOperations, long mostBytes, long queueBytes) {
        this.windowBytes = queueBytes / 3;
        this.mostOperations = mostOperations;
        this.mostBytes = mostBytes;
        this.overload = new Overload(runtime.loop(), runtime.time(), mostOperations);
    }

    /** What one consumer has under way. Any thread. */
    public final class Share {

        private final AtomicLong own = new AtomicLong();
        private final LongAdder turnedAway = new LongAdder();

        private Share() {}

        /**
         * Lets an operation in.
         *
         * @param bytes what it keeps in memory
         * @return false when it is refused, and {@link #leave} must not be called
         */
        public boolean enter(long bytes) {
            long unit = unit(bytes);
            long mine = own.addAndGet(unit);
            int sharing = mine >>> COUNT_SHIFT == 1 ? busy.incrementAndGet() : busy.get();
            if (fits(used.addAndGet(unit), 1) || fits(mine, Math.max(1, sharing))) {
                return true;
            }
            // A few large operations that exceed the bytes are no long queue.
            if (operations() > ConcurrencyLimit.LEAST || Admission.this.operations() > overload.limit()) {
                overload.rejected();
            }
            refuse(bytes);
            return false;
        }

        /** As {@link #enter}, for an operation that starts at once. */
        public boolean enterWithoutWait(long bytes) {
            if (operations() < mostOperations) {
                return enter(bytes);
            }
            overload.rejected();
            countRefusal();
            return false;
        }

        /** Adds to the bytes of admitted operations, or takes back what was added. */
        public void resize(long bytes) {
            own.addAndGet(bytes);
            used.addAndGet(bytes);
        }

        /** Whether the node has room for one more operation, without taking it. */
        public boolean hasRoom(long bytes) {
            return fits(used.get() + unit(bytes), 1);
        }

        /** An operation that was let in is refused after all. */
        public void refuse(long bytes) {
            leave(bytes);
            countRefusal();
        }

        /** An admitted operation could not start in time. In a short queue it has only met a stall, which must not limit other consumers. */
        public void expired() {
            if (operations() >= windowOperations()) {
                overload.rejected();
            }
            countRefusal();
        }

        private void countRefusal() {
            turnedAway.increment();
            refused.increment();
        }

        /** An operation that was let in has ended. */
        public void leave(long bytes) {
            long unit = unit(bytes);
            used.addAndGet(-unit);
            if (own.addAndGet(-unit) >>> COUNT_SHIFT == 0) {
                busy.decrementAndGet();
            }
        }

        /** As {@link Admission#ended}, for an operation that did not wait. */
        public void ended(long nowNanos, long tookNanos, long givenNanos) {
            Admission.this.ended(nowNanos, tookNanos, 0, givenNanos);
        }

        /** Operations that it has under way. */
        public int operations() {
            return (int) (own.get() >>> COUNT_SHIFT);
        }

        /** Their bytes. */
        public long bytes() {
            return own.get() & BYTES;
        }

        /** Operations of it that were refused so far. */
        public long refused() {
            return turnedAway.sum();
        }

        private boolean fits(long taken, int parts) {
            long operations = (taken >>> COUNT_SHIFT) * parts;
            // A lone operation fits at any size.
            return operations == 1
                    || operations <= MOST_ADMITTED
                            && overload.admits(operations)
                            && (taken & BYTES) * parts + operations * OPERATION_BYTES <= mostBytes;
        }
    }

    private static long unit(long bytes) {
        return (1L << COUNT_SHIFT) + bytes;
    }

    /** The share of one more consumer. */
    public Share newShare() {
        return new Share();
    }

    /**
     * An operation has ended, as asked or because there was too much to do; on the event loop.
     *
     * @param tookNanos since its caller handed it over
     * @param queuedNanos the part of that before its start
     * @param givenNanos its deadline
     */
    public void ended(long nowNanos, long tookNanos, long queuedNanos, long givenNanos) {
        overload.ended(nowNanos, tookNanos, queuedNanos, givenNanos, operations());
        meanNanos += (tookNanos - meanNanos) / WEIGHT;
    }

    /** A read brings so many bytes; on the event loop. */
    public void answered(int bytes) {
        meanAnswerBytes += (bytes - meanAnswerBytes) / WEIGHT;
    }

    /** The bytes of the writes that one consumer may have started, and likewise of the answers that it waits for. */
    public long windowBytes() {
        return windowBytes / Math.max(1, busy.get() / 2);
    }

    /** How many reads one consumer may have started, and likewise writes. */
    public int windowOperations() {
        return Math.max(Math.min(ConcurrencyLimit.LEAST, mostOperations), mostOperations / Math.max(1, busy.get()));
    }

    public long mostBytes() {
        return mostBytes;
    }

    /** What a read is likely to bring. */
    public int answerBytes() {
        return meanAnswerBytes;
    }

    /** Whether so many reads, at the present size of answers, would fill the {@link ReplyMemory} more than twice. */
    public boolean areTooMany(int reads) {
        return (long) reads * meanAnswerBytes > 4 * mostBytes;
    }

    /** After how long most of what is under way will have ended, 1 ms to 10 s. */
    public long retryAfterMillis() {
        return Math.min(MAX_RETRY_MILLIS, 1 + meanNanos / 1_000_000);
    }

    /** Operations under way. */
    public int operations() {
        return (int) (used.get() >>> COUNT_SHIFT);
    }

    /** Their bytes. */
    public long bytes() {
        return used.get() & BYTES;
    }

    /** How many operations may run, and during an overload how many are admitted. */
    public int limit() {
        return overload.limit();
    }

    /** Operations that were refused so far. */
    public long refused() {
        return refused.sum();
    }
}
