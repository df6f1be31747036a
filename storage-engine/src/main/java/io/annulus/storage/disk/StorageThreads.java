package io.annulus.storage.disk;

import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.loop.Delays;
import io.annulus.storage.EngineThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The threads of an engine. Their queues are bounded by what the engine admits. */
final class StorageThreads {

    private static final long CLOSE_SECONDS = 60;

    private final ExecutorService log = Executors.newSingleThreadExecutor(named("kv-log"));
    private final ExecutorService store = Executors.newSingleThreadExecutor(named("kv-store"));
    private final ExecutorService compaction;
    private final ExecutorService system = Executors.newSingleThreadExecutor(named("kv-store-system"));
    private final ExecutorService packing = Executors.newSingleThreadExecutor(named("kv-log-packing"));
    private final ExecutorService reads;
    private final ExecutorService scans;
    private final Optional<ExecutorService> lookups;

    /** In the order in which they end. */
    private final List<ExecutorService> ended;

    StorageThreads(DiskStorageConfig config) {
        int readThreads = config.readThreads();
        this.lookups = Optional.of(config.lookupThreads())
                .filter(count -> count > 0)
                .map(count -> pool("kv-store-lookup-", count));
        this.reads = pool("kv-store-read-", readThreads);
        this.scans = pool("kv-store-scan-", Math.max(2, readThreads / 4));
        this.compaction = pool("kv-store-compaction-", config.compaction().threads());
        this.ended = Stream.of(
                        Stream.of(log, packing, compaction, store, system, scans), lookups.stream(), Stream.of(reads))
                .flatMap(pools -> pools)
                .toList();
    }

    EngineThreads engineThreads(Delays delays) {
        DiskDelays timed = new DiskDelays(delays);
        return new EngineThreads(
                timed.ofLog(log),
                timed.ofBackground(store),
                timed.ofBackground(compaction),
                system,
                timed.ofReads(reads),
                packing,
                scans,
                lookups.map(Executor.class::cast),
                LockSupport::parkNanos);
    }

    /**
     * Ends the threads, each after what it has to do.
     *
     * @param lastOfLog last task of the log thread
     * @return whether all ended in time
     */
    boolean close(Runnable lastOfLog) {
        log.execute(lastOfLog);
        // Each hands work to those behind it.
        boolean inTime = true;
        for (ExecutorService thread : ended) {
            thread.shutdown();
            inTime &= awaited(thread);
        }
        return inTime;
    }

    private static boolean awaited(ExecutorService thread) {
        try {
            return thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static ExecutorService pool(String name, int threads) {
        AtomicInteger number = new AtomicInteger();
        return Executors.newFixedThreadPool(
                threads, task -> named(name + number.incrementAndGet()).newThread(task));
    }

    /** Chronicle looks classes up through the thread's class loader. */
    static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(ClassLoaders.releasedAfter(task), name);
            thread.setDaemon(true);
            thread.setContextClassLoader(StorageThreads.class.getClassLoader());
            return thread;
        };
    }
}
