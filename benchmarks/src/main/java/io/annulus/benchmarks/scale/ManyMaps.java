package io.annulus.benchmarks.scale;

import io.annulus.api.map.Maps;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures what many small maps cost three nodes in one JVM, and what one of them costs beside a large one. */
public final class ManyMaps {
    private static final int ENTRIES = 10;
    private static final int LARGE_ENTRIES = 100_000;
    private static final int VISITS = 100;
    private static final Duration REST = Duration.ofSeconds(10);

    private final Maps maps;

    private ManyMaps(Maps maps) {
        this.maps = maps;
    }

    /** @param arguments the number of maps */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (LocalCluster nodes = LocalCluster.temporary(3).withClusterKey().start()) {
            new ManyMaps(nodes.embedded(0).maps()).measure(Integer.parseInt(arguments[0]));
        }
    }

    private void measure(int count) throws InterruptedException {
        int tenth = count / 10;
        fill(0);
        visitMillis();
        double aloneMillis = visitMillis();
        long heapBefore = liveBytes();
        double firstMillis = meanMillis(1, tenth, this::fill);
        meanMillis(tenth, count - tenth, this::fill);
        double lastMillis = meanMillis(count - tenth, count, this::fill);
        ScaleRow.print(
                "Creating and filling each of " + count + " maps",
                "the last tenth takes at most 3 times as long as the first",
                lastMillis <= 3 * firstMillis,
                "%.0f ms, then %.0f ms",
                firstMillis,
                lastMillis);

        Thread.sleep(REST.toMillis());
        double cores = idleCores() / 3;
        double kilobytes = (liveBytes() - heapBefore) / 3_000.0 / count;
        ScaleRow.print(
                "An idle node with " + count + " maps",
                "5 % of a core; 50 kB of heap for each map",
                cores <= 0.05 && kilobytes <= 50,
                "%.1f %%; %.0f kB",
                100 * cores,
                kilobytes);

        maps.available("large", Integer.class, String.class).putAll(entries(LARGE_ENTRIES));
        visitMillis();
        double besideMillis = visitMillis();
        ScaleRow.print(
                "Iterating over, clearing and filling a map of ten beside them and one of 100,000",
                "at most 1.5 times as long as alone",
                besideMillis <= 1.5 * aloneMillis,
                "%.1f ms against %.1f ms",
                besideMillis,
                aloneMillis);
    }

    private Map<Integer, String> small(int number) {
        return number % 2 == 0
                ? maps.available("small" + number, Integer.class, String.class)
                : maps.consistent("small" + number, Integer.class, String.class);
    }

    private void fill(int number) {
        small(number).putAll(entries(ENTRIES));
    }

    private double visitMillis() {
        return meanMillis(0, VISITS, any -> {
            if (!Map.copyOf(small(0)).equals(entries(ENTRIES))) {
                throw new IllegalStateException("The map has " + small(0) + ".");
            }
            small(0).clear();
            fill(0);
        });
    }

    private static Map<Integer, String> entries(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(key -> key, key -> "value " + key));
    }

    private static double meanMillis(int from, int to, IntConsumer step) {
        long start = System.nanoTime();
        IntStream.range(from, to).forEach(step);
        return (System.nanoTime() - start) / 1e6 / (to - from);
    }

    private static double idleCores() throws InterruptedException {
        Duration before = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        Thread.sleep(REST.toMillis());
        return (double) ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElseThrow()
                        .minus(before)
                        .toNanos()
                / REST.toNanos();
    }

    private static long liveBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
