package io.annulus.runtime.system;

import io.annulus.spi.loop.Wait;
import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How long the JVM and Linux have kept the node's loops from running. The watchdog reads the totals. */
final class HostDelays {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(HostDelays.class));

    /** The scheduler's statistics of each loop: its time on a processor, its time in the run queue, and a count. */
    private final List<Path> statistics = new CopyOnWriteArrayList<>();

    // Owned by the watchdog.
    private final Map<Path, Long> seenNanos = new HashMap<>();
    private long coreNanos;
    private List<GarbageCollectorMXBean> collectors = List.of();

    /** The totals in nanoseconds. */
    Map<Wait, LongSupplier> totals() {
        return Map.of(Wait.COLLECTION, this::collectionNanos, Wait.CORE, this::coreNanos);
    }

    /** Adds the calling thread's waits for a processor, if the operating system counts them. */
    void followThisThread() {
        try {
            statistics.add(Path.of("/proc/thread-self/schedstat").toRealPath());
        } catch (IOException e) {
            LOG.debug("Waits for a processor cannot be measured on this system.", e);
        }
    }

    /** ZGC and Shenandoah also report their concurrent cycles, which pause nothing. */
    private long collectionNanos() {
        if (collectors.isEmpty()) {
            collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> !collector.getName().endsWith("Cycles"))
                    .toList();
        }
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            millis += collector.getCollectionTime();
        }
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Two loops tend to wait at the same time, so only the longer wait since the last call counts. */
    private long coreNanos() {
        long longest = 0;
        for (Path file : statistics) {
            try {
                long nanos = Long.parseLong(Files.readString(file).split(" ")[1]);
                longest = Math.max(longest, nanos - seenNanos.getOrDefault(file, nanos));
                seenNanos.put(file, nanos);
            } catch (IOException e) {
                // Its thread has ended, or the process has no file descriptor left.
                LOG.debug("Could not read {}.", file, e);
                seenNanos.remove(file);
            }
        }
        coreNanos += longest;
        return coreNanos;
    }
}
