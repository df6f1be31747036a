package io.annulus.storage.disk;

import io.annulus.spi.memory.MemoryLimit;
import io.annulus.storage.CompactionConfig;
import io.annulus.storage.EngineConfig;
import io.annulus.storage.StorageOpenException;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.StorageKeys;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Configuration of the engine on a disk.
 *
 * @param directory absolute data directory; made when it does not exist
 * @param memtableBytes bytes of records in memory at which they are written to sorted tables
 * @param flushSeconds after this, and at most twice this, records are written to sorted tables whatever their size
 * @param queues how much may wait
 * @param readThreads threads that read files
 * @param lookupThreads threads that search memory for a busy event loop; may be 0
 * @param blockCacheBytes bytes of unpacked blocks of sorted tables kept in memory; 0 keeps none
 * @param reserveBytes below so many free bytes on the disk writes are refused
 * @param separateBytes records from this size on go to value files, where merges leave them
 * @param compaction bounds of merges
 */
public record DiskStorageConfig(
        Path directory,
        long memtableBytes,
        int flushSeconds,
        QueueLimits queues,
        int readThreads,
        int lookupThreads,
        long blockCacheBytes,
        long reserveBytes,
        int separateBytes,
        CompactionConfig compaction) {

    private static final int MOST_CORES = 32;

    /** One loop cannot keep more of them busy. */
    private static final int MOST_LOOKUP_THREADS = 4;

    private static final long HEAP_BYTES_PER_CORE = 64 << 20;

    public DiskStorageConfig {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(queues, "queues");
        Objects.requireNonNull(compaction, "compaction");
        if (!directory.isAbsolute()) {
            throw new IllegalArgumentException("data directory '" + directory + "' is not absolute");
        }
        // Tests and NodeLimits may go below the range of the setting, but not above it.
        StorageKeys.MEMTABLE_BYTES.check(Math.max(memtableBytes, 1 << 10));
        StorageKeys.FLUSH_SECONDS.check(flushSeconds);
        StorageKeys.READ_THREADS.check(readThreads);
        StorageKeys.LOOKUP_THREADS.check(lookupThreads);
    }

    /** The defaults for this JVM's heap. */
    public static DiskStorageConfig in(Path directory) {
        return of(Values.defaults(StorageKeys.FILE), directory);
    }

    /** Reads {@code annulus.storage}. */
    public static DiskStorageConfig of(Values values, Path directory) {
        return of(
                values,
                directory,
                Runtime.getRuntime().maxMemory(),
                Runtime.getRuntime().availableProcessors());
    }

    static DiskStorageConfig of(Values values, Path directory, long heapBytes, int cores) {
        int usableCores = (int) Math.min(Math.min(cores, MOST_CORES), heapBytes / HEAP_BYTES_PER_CORE);
        return new DiskStorageConfig(
                directory,
                values.get(StorageKeys.MEMTABLE_BYTES).orElse(MemoryLimit.MEMTABLE.defaultBytes(heapBytes)),
                values.get(StorageKeys.FLUSH_SECONDS),
                new QueueLimits(
                        values.get(StorageKeys.QUEUED_BYTES),
                        values.get(StorageKeys.QUEUED_WRITES),
                        values.get(StorageKeys.QUEUED_READS)),
                values.get(StorageKeys.READ_THREADS).orElse(Math.max(2, usableCores)),
                values.get(StorageKeys.LOOKUP_THREADS).orElse(Math.min(usableCores / 4, MOST_LOOKUP_THREADS)),
                values.get(StorageKeys.BLOCK_CACHE_BYTES).orElse(MemoryLimit.BLOCK_CACHE.defaultBytes(heapBytes)),
                values.get(StorageKeys.RESERVE_BYTES),
                values.get(StorageKeys.SEPARATE_BYTES),
                new CompactionConfig(
                        values.get(StorageKeys.COMPACTION_THREADS).orElse(Math.max(2, usableCores / 4)),
                        values.get(StorageKeys.SHARD_BYTES),
                        values.get(StorageKeys.COMPACTION_BYTES_PER_SECOND)));
    }

    /** The same with other limits of memory and free disk space. */
    public DiskStorageConfig withSpace(long memtable, long blockCache, long reserve) {
        return new DiskStorageConfig(
                directory,
                memtable,
                flushSeconds,
                queues,
                readThreads,
                lookupThreads,
                blockCache,
                reserve,
                separateBytes,
                compaction);
    }

    /**
     * Refuses bounds that the heap cannot hold: memory would run out long before writes are slowed.
     *
     * @param heapBytes that there may be
     */
    public void requireFits(long heapBytes) {
        long needed = engine().memoryBytes() + blockCacheBytes;
        if (needed > heapBytes) {
            throw new StorageOpenException("three times memtable.bytes = " + memtableBytes + " and block.cache.bytes = "
                    + blockCacheBytes + " are " + needed + " bytes, more than the heap of " + heapBytes
                    + "; lower them, or raise the heap (-Xmx)");
        }
    }

    EngineConfig engine() {
        return new EngineConfig(
                memtableBytes,
                TimeUnit.SECONDS.toNanos(flushSeconds),
                queues.bytes(),
                queues.writes(),
                queues.reads(),
                blockCacheBytes,
                reserveBytes,
                new EngineConfig.ValueSizes(separateBytes, EngineConfig.DIRECT_BYTES, EngineConfig.LONE_BYTES),
                compaction);
    }
}
