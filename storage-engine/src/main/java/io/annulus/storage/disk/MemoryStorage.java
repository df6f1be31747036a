package io.annulus.storage.disk;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.text.EscapedLog;
import io.annulus.storage.DataDirectory;
import io.annulus.storage.DirectoryHold;
import io.annulus.storage.EngineParts;
import io.annulus.storage.LsmEngine;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.log.CommitLog;
import io.annulus.storage.log.SegmentFolders;
import io.annulus.storage.memory.DiscardedSegments;
import io.annulus.storage.memory.MemoryDirectory;
import io.annulus.storage.sstable.BlockCodec;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.StorageKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jpountz.lz4.LZ4Factory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The engine and threads of {@link DiskStorage} on a {@link MemoryDirectory}. Open and close it on any thread except the event loop. */
public final class MemoryStorage implements AutoCloseable {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(MemoryStorage.class));

    private static final String PROBLEM_KIND = "in-memory";

    /** Each of the three memtables and the block cache take at most this fraction of the limit. */
    private static final int BUFFER_DIVISOR = 32;

    /** This fraction of the limit stays free for flushes and compactions. */
    private static final int RESERVE_DIVISOR = 4;

    private final ExpiryClock clock = new ExpiryClock();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final MemoryDirectory root;
    private final StorageThreads threads;
    private final LsmEngine engine;
    private final Cancellable report;

    private MemoryStorage(DiskStorageConfig config, long limitBytes, NodeId node, NodeRuntime runtime) {
        root = new MemoryDirectory(limitBytes - config.engine().memoryBytes() - config.blockCacheBytes());
        threads = new StorageThreads(config);
        CommitLog log = new SegmentFolders(root, new DiscardedSegments(ChronicleSegments.MAX_BATCH_BYTES));
        BlockCodec codec = new BlockCodec(LZ4Factory.safeInstance());
        try {
            engine = DataDirectory.read(root, log, codec, new NoHold(), node, new SecureRandom()::nextLong)
                    .open(new EngineParts(
                            root,
                            log,
                            codec,
                            runtime.loop(),
                            threads.engineThreads(runtime.loop().delays()),
                            config.engine(),
                            new LoggedEvents(),
                            clock));
        } catch (IOException | RuntimeException e) {
            threads.close(() -> {});
            throw new StorageOpenException("The storage in memory cannot be opened: " + e.getMessage(), e);
        }
        clock.follow(runtime.loop(), runtime.clock());
        Problem problem = Problem.degraded(
                PROBLEM_KIND,
                "Nothing is durable: this node has in.memory = true, and loses all data when it stops. Its disk is "
                        + (limitBytes >> 20) + " MiB of heap (in.memory.bytes). Remove the setting in production.");
        report = runtime.problems().add(() -> List.of(problem));
        LOG.warn(problem.message());
    }

    /**
     * Opens an empty storage.
     *
     * @param config its directory and reserve are not used, and its memtables and cache shrink to fit the limit
     * @param values those of {@code annulus.storage}
     */
    public static MemoryStorage open(DiskStorageConfig config, Values values, NodeId node, NodeRuntime runtime) {
        long limit = limitBytes(values);
        long buffer = limit / BUFFER_DIVISOR;
        DiskStorageConfig fitted = config.withSpace(
                Math.min(config.memtableBytes(), buffer),
                Math.min(config.blockCacheBytes(), buffer),
                limit / RESERVE_DIVISOR);
        return new MemoryStorage(fitted, limit, node, runtime);
    }

    /** @throws IllegalArgumentException if the limit leaves too little heap for requests */
    public static long limitBytes(Values values) {
        long heap = Runtime.getRuntime().maxMemory();
        long limit = values.get(StorageKeys.IN_MEMORY_BYTES).orElse(heap / 4);
        if (limit > heap / 2) {
            throw values.invalid(
                    StorageKeys.IN_MEMORY_BYTES,
                    "is more than half of the heap of " + heap + " bytes. Lower it, or raise -Xmx.");
        }
        return limit;
    }

    public StorageEngine engine() {
        return engine;
    }

    /** Stops the threads and discards the data. Idempotent. */
    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        report.cancel();
        clock.end();
        engine.refuseWrites();
        if (OwnThread.call("kv-store-close", () -> threads.close(engine::finishLog))) {
            engine.releaseFiles();
            root.clear();
        } else {
            LOG.error("Storage threads did not stop in time, so the data stays on the heap.");
        }
    }

    /** No other process can open or copy the directory. */
    private static final class NoHold implements DirectoryHold {
        @Override
        public boolean recognizes(String key) {
            return true;
        }

        @Override
        public String renewKey() {
            return "";
        }
    }
}
