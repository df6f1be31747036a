package io.annulus.storage;

import io.annulus.storage.memtable.Memtable;
import java.util.Objects;

/**
 * Bounds of the engine.
 *
 * @param memtableBytes bytes of all active memtables together at which they are written out
 * @param flushAgeNanos after this, and at most twice this, memtables are written out whatever their size
 * @param queuedBytes bytes of writes that may wait for the log
 * @param queuedWrites number of writes that may wait for the log
 * @param queuedReads number of reads that may wait for files
 * @param blockCacheBytes bytes of unpacked blocks of sorted tables kept in memory; 0 keeps none
 * @param reserveBytes below so many free bytes on the disk writes are refused
 * @param values which records go to value files, and when
 * @param compaction bounds of merges
 */
public record EngineConfig(
        long memtableBytes,
        long flushAgeNanos,
        long queuedBytes,
        int queuedWrites,
        int queuedReads,
        long blockCacheBytes,
        long reserveBytes,
        ValueSizes values,
        CompactionConfig compaction) {

    /** What separates records to value files unless measured otherwise. */
    public static final int SEPARATE_BYTES = 4 << 10;

    /** What goes to value files at once; smaller records share the sync of the log. See docs/design/sstables.md. */
    public static final int DIRECT_BYTES = 32 << 10;

    /** A lone record below this size is written twice, which saves a sync. */
    public static final int LONE_BYTES = 256 << 10;

    /** A little more than a log segment, an identity and a manifest begin with. */
    private static final long LEAST_FREE_BYTES = 4 << 20;

    private static final int RESERVE_PARTS = 4;
    private static final int MEMTABLES = 3;

    private static final int EARLIEST_PART = 8;

    /**
     * The sizes of records that decide where they are written.
     *
     * @param separateBytes records from this size on are written to value files when memtables are written out
     * @param directBytes records from this size on are written to value files at once, and to the log only where they are
     * @param loneBytes a synced write of less than this that waits with no other stays in the log, which saves the sync of the value file
     */
    public record ValueSizes(int separateBytes, int directBytes, int loneBytes) {
        public ValueSizes {
            atLeast("value file threshold in bytes", separateBytes, 1);
            atLeast("direct value file threshold in bytes", directBytes, separateBytes);
        }
    }

    public EngineConfig {
        Objects.requireNonNull(compaction, "compaction");
        atLeast("memtable bytes", memtableBytes, 1 << 10);
        atLeast("flush age in nanoseconds", flushAgeNanos, 1);
        atLeast("queued bytes", queuedBytes, 1 << 10);
        atLeast("queued writes", queuedWrites, 1);
        atLeast("queued reads", queuedReads, 1);
        atLeast("block cache bytes", blockCacheBytes, 0);
        atLeast("reserve bytes", reserveBytes, 0);
    }

    /** Bytes that active memtables, frozen ones and those being written out may take together. */
    public long memoryBytes() {
        return MEMTABLES * memtableBytes;
    }

    /** Bytes without which nothing new is begun on the disk: no log segment, and not the engine. */
    long leastFreeBytes() {
        return Math.min(reserveBytes / RESERVE_PARTS, LEAST_FREE_BYTES);
    }

    /** About how many bytes the sorted table has that a memtable becomes: half of it is index and what compression saves. */
    long flushBytes() {
        return memtableBytes / 2;
    }

    /**
     * Whether memtables of so many bytes, beside a log segment of so many, are to be written out.
     *
     * @param earliness from 0 to 1, which lowers the limits by an eighth
     */
    boolean isFull(long heldBytes, long segmentBytes, double earliness) {
        double limit = memtableBytes * (1 - earliness / EARLIEST_PART);
        return heldBytes >= limit || segmentBytes >= Memtable.MAX_TURNOVER * limit;
    }

    private static void atLeast(String what, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(what + " must be at least " + least + ", but is " + value);
        }
    }
}
