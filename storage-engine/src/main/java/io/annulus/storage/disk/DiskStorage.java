package io.annulus.storage.disk;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.StrayFiles;
import io.annulus.storage.DataDirectory;
import io.annulus.storage.EngineParts;
import io.annulus.storage.LsmEngine;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.file.Directory;
import io.annulus.storage.log.CommitLog;
import io.annulus.storage.log.SegmentFolders;
import io.annulus.storage.sstable.BlockCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jpountz.lz4.LZ4Factory;

/**
 * Opens and closes the storage of a node in a data directory, on any thread that may block. The packages of the JVM that Chronicle
 * reaches into must be open.
 */
public final class DiskStorage implements AutoCloseable {

    private final DataDirectory directory;
    private final DirectoryLock lock;
    private final StorageThreads threads;
    private final LsmEngine engine;
    private final ExpiryClock clock = new ExpiryClock();
    private final StrayFileReport strays;
    private final AtomicBoolean closed = new AtomicBoolean();

    private DiskStorage(
            DiskStorageConfig config, NodeId node, EventLoop loop, Syncer syncer, Directory files, DirectoryLock lock)
            throws IOException {
        this.lock = lock;
        strays = new StrayFileReport(files);
        strays.refuseMisplacedCopy();
        Directory root = strays.root();
        DirectoryAccess.close(root);
        ChronicleSegments segments = new ChronicleSegments(syncer);
        CommitLog log = new SegmentFolders(root, segments);
        LatePacking packing = new LatePacking();
        // From here on the log is read, by a thread of its own, while the rest is made ready.
        directory = new DataDirectory(
                root, log, packing, lock, node, () -> new SecureRandom().nextLong(), new AsideThread());
        threads = new StorageThreads(config);
        try {
            BlockCodec codec = new BlockCodec(LZ4Factory.fastestInstance());
            packing.is(codec);
            engine = directory.open(new EngineParts(
                    root,
                    log,
                    codec,
                    loop,
                    threads.engineThreads(loop.delays()),
                    config.engine(),
                    new LoggedEvents(),
                    clock));
            engine.measureBy(manifest -> DirectoryUsage.of(Path.of(root.path()), manifest, segments));
            LoggedEvents.opened(node, directory);
            LoggedEvents.ignored(directory, strays.foreignEntries());
        } catch (Throwable e) {
            packing.failed(e);
            directory.awaitEnd();
            threads.close(() -> {});
            throw e;
        }
    }

    /**
     * Opens a data directory, and replays its log. Blocks.
     *
     * @param node the node that it belongs to
     * @param loop where its tables are used and completions run
     * @throws StorageOpenException when the directory is in use, of another node or of a newer format; nothing was changed
     * @throws io.annulus.spi.storage.CorruptDataException when something in it is damaged; nothing was changed
     */
    public static DiskStorage open(DiskStorageConfig config, NodeId node, EventLoop loop) {
        return open(config, node, loop, Syncer.FDATASYNC);
    }

    static DiskStorage open(DiskStorageConfig config, NodeId node, EventLoop loop, Syncer syncer) {
        SupportedSystem.require(System.getProperty("os.name"));
        return open(config, node, loop, syncer, new NioDirectory(config.directory(), syncer));
    }

    static DiskStorage open(DiskStorageConfig config, NodeId node, EventLoop loop, Syncer syncer, Directory files) {
        return OwnThread.open("kv-store-open", config.directory(), () -> {
            config.requireFits(Runtime.getRuntime().maxMemory());
            ChronicleRuntime.requireOpen();
            NioDirectory.makeAll(config.directory(), syncer);
            DirectoryLock lock = DirectoryLock.take(config.directory());
            try {
                return new DiskStorage(config, node, loop, syncer, files, lock);
            } catch (Throwable e) {
                lock.close();
                throw e;
            }
        });
    }

    /** Used on the event loop, as {@link StorageEngine} says. */
    public LsmEngine engine() {
        return engine;
    }

    public StrayFiles strays() {
        return strays;
    }

    /** Syncs what waits, ends all threads and marks the directory as closed cleanly; blocks. Twice is as good as once. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        OwnThread.call("kv-store-close", () -> {
            closeHere();
            return closed;
        });
    }

    /** Lets values expire by the node's clock from now on, in place of the wall clock; any thread. */
    public void expireBy(EventLoop loop, HybridClock nodeClock) {
        clock.follow(loop, nodeClock);
    }

    private void closeHere() {
        clock.end();
        engine.refuseWrites();
        boolean ended = threads.close(engine::finishLog);
        if (!ended) {
            LoggedEvents.notEnded(directory);
            return;
        }
        try (lock) {
            directory.close(engine);
        } catch (IOException e) {
            LoggedEvents.notMarked(directory, e);
        }
    }
}
