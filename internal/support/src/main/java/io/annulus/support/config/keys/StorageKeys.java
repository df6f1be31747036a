package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import java.util.Optional;

/** The keys of {@code annulus.storage.cfg}. */
public final class StorageKeys {

    public static final Schema FILE = Schema.single(
            "annulus.storage",
            "annulus-storage-engine",
            "Commit log, memtables, SSTables and compaction. Nodes may differ. A change restarts the "
                    + "storage engine.");

    public static final Setting<Optional<Long>> MEMTABLE_BYTES = FILE.declare(
            "memtable.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 1 << 10, 8L << 30)),
            "auto",
            "Size at which a memtable is flushed to SSTables. Up to three times this much may be in "
                    + "memory. auto derives it from the heap size.");

    public static final Setting<Integer> FLUSH_SECONDS = FILE.declare(
            "flush.seconds",
            Types.ints(Unit.SECONDS, 1, Integer.MAX_VALUE),
            "600",
            "Age at which a memtable is flushed whatever its size. It is flushed at twice this age at the"
                    + " latest.");

    public static final Setting<Long> QUEUED_BYTES = FILE.declare(
            "queued.bytes",
            Types.longs(Unit.BYTES, 1 << 10, 1L << 40),
            "33554432",
            "Maximum size of the writes that wait for the commit log. Further writes are rejected.");

    public static final Setting<Integer> QUEUED_WRITES = FILE.declare(
            "queued.writes",
            Types.ints(Unit.COUNT, 1, Integer.MAX_VALUE),
            "65536",
            "Maximum number of writes that wait for the commit log. Further writes are rejected.");

    public static final Setting<Integer> QUEUED_READS = FILE.declare(
            "queued.reads",
            Types.ints(Unit.COUNT, 1, Integer.MAX_VALUE),
            "8192",
            "Maximum number of reads that wait for the disk. Further reads are rejected.");

    public static final Setting<Optional<Integer>> READ_THREADS = FILE.declare(
            "read.threads",
            Types.autoOr(Types.ints(Unit.COUNT, 1, 64)),
            "auto",
            "Number of threads that read SSTables from disk. auto is one for each core, from 2 to 32, "
                    + "and at most one for each 64 MiB of heap.");

    public static final Setting<Optional<Integer>> LOOKUP_THREADS = FILE.declare(
            "lookup.threads",
            Types.autoOr(Types.ints(Unit.COUNT, 0, 64)),
            "auto",
            "Number of threads that look keys up in memory while the event loop is busy. auto is one for every "
                    + "4 cores, at most 4, and at most one for each 256 MiB of heap.");

    public static final Setting<Optional<Long>> BLOCK_CACHE_BYTES = FILE.declare(
            "block.cache.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 0, 1L << 40)),
            "auto",
            "Size of the cache of decompressed SSTable blocks. 0 disables it. auto derives it from the "
                    + "heap size.");

    public static final Setting<Long> RESERVE_BYTES = FILE.declare(
            "reserve.bytes",
            Types.longs(Unit.BYTES, 64 << 20, 1L << 40),
            "536870912",
            "Free disk space below which writes are rejected. Deletes and compaction may use it. The node raises it "
                    + "if it would not hold two copies of the largest files.");

    public static final Setting<Integer> SEPARATE_BYTES = FILE.declare(
            "separate.bytes",
            Types.ints(Unit.BYTES, 64, 32 << 10),
            "4096",
            "Records of this size or more are stored in value files, which compaction does not rewrite.");

    public static final Setting<Optional<Integer>> COMPACTION_THREADS = FILE.declare(
            "compaction.threads",
            Types.autoOr(Types.ints(Unit.COUNT, 1, 64)),
            "auto",
            "Maximum number of concurrent compactions. auto is one for every 4 cores, from 2 to 8, "
                    + "and at most one for each 256 MiB of heap.");

    public static final Setting<Long> COMPACTION_BYTES_PER_SECOND = FILE.declare(
            "compaction.bytes.per.second",
            Types.zeroOr(Unit.BYTES_PER_SECOND, 64 << 10, 1L << 40),
            "0",
            "Rate limit for all compactions together. 0 means no limit.");

    public static final Setting<Long> SHARD_BYTES = FILE.declare(
            "shard.bytes",
            Types.longs(Unit.BYTES, 1 << 20, 1L << 34),
            "67108864",
            "Approximate size at which compaction splits an SSTable in two.");

    public static final Setting<Optional<Long>> IN_MEMORY_BYTES = FILE.declare(
            "in.memory.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 16 << 20, 1L << 40)),
            "auto",
            "Heap that the storage may use if in.memory is true. Data can fill about 60% of it, and "
                    + "further writes are rejected. auto is a quarter of the heap.");

    private StorageKeys() {}
}
