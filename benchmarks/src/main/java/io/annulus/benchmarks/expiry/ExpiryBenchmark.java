package io.annulus.benchmarks.expiry;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.Machine;
import io.annulus.benchmarks.harness.Program;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.load.PacedLoad;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** Writes new keys to three real nodes in this JVM, and compares disk and heap in the last third of the run with the third before. */
public final class ExpiryBenchmark {

    private static final String USAGE = """
            expiry [OPTION]...: writes new keys under a greatest TTL, and exits with 1 unless disk and heap stay flat.
              --modes LIST    one keyspace for each (default: last-write-wins,linearizable)
              --minutes N     the length of the run (default: 45)
              --rate N        new keys a second in each keyspace (default: 2000)
              --ttl N         the greatest TTL in seconds (default: 60)
            """;

    private static final int NODES = 3;
    private static final int VALUE_BYTES = 100;
    private static final int SAMPLE_SECONDS = 15;
    private static final double MB = 1e6;

    /** The mean of a quantity that grows evenly from 0 would rise by two thirds. */
    private static final double MOST_GROWTH = 1.1;

    private static final double LEAST_WRITTEN = 0.99;

    private record Sample(long diskBytes, long heapBytes, long written) {}

    private final List<Keyspace> keyspaces = new ArrayList<>();
    private final List<Sample> samples = new ArrayList<>();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong written = new AtomicLong();

    private ExpiryBenchmark() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(USAGE, words, () -> new ExpiryBenchmark().run(Options.parse(USAGE, words)) ? 0 : 1);
    }

    private boolean run(Options options) throws IOException, InterruptedException {
        List<String> modes = options.subset("--modes", List.of("last-write-wins", "linearizable"), mode -> mode);
        int third = options.number("--minutes", 45, 1, 10_000) * 20 / SAMPLE_SECONDS;
        int rate = options.number("--rate", 2_000, 1, 1_000_000) * modes.size();
        long ttlMillis = options.number("--ttl", 60, 1, 86_400) * 1_000L;
        try (LocalCluster cluster = LocalCluster.temporary(NODES)) {
            modes.forEach(mode ->
                    cluster.withKeyspace(mode, mode).set("annulus.keyspace-" + mode + "/maxTtlMillis", ttlMillis));
            cluster.start()
                    .embedded()
                    .forEach(node -> modes.forEach(
                            mode -> keyspaces.add(node.annulus().keyspace(mode).orElseThrow())));
            PacedLoad load = new PacedLoad(rate, due -> put());
            try (load) {
                sample(cluster, 3 * third);
            }
            load.outcome().failures().lines().forEach(System.out::println);
        }
        double reached = (double) (samples.get(3 * third - 1).written()
                        - samples.get(third - 1).written())
                / (2 * third * SAMPLE_SECONDS);
        System.out.printf(Locale.ROOT, "Keys a second in the last two thirds: %.0f of %d%n", reached, rate);
        return isFlat("Disk", Sample::diskBytes, third) & isFlat("Heap", Sample::heapBytes, third)
                && reached >= LEAST_WRITTEN * rate;
    }

    private CompletionStage<Void> put() {
        long number = begun.getAndIncrement();
        return keyspaces
                .get((int) (number % keyspaces.size()))
                .put(NumberedKeys.key(number), NumberedKeys.value(number, VALUE_BYTES))
                .thenRun(written::incrementAndGet);
    }

    private void sample(LocalCluster cluster, int count) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            TimeUnit.NANOSECONDS.sleep(
                    startNanos + TimeUnit.SECONDS.toNanos((long) i * SAMPLE_SECONDS) - System.nanoTime());
            ManagementFactory.getMemoryMXBean().gc();
            long heapBytes =
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            long diskBytes = Machine.kilobytes(cluster.directory()) << 10;
            samples.add(new Sample(diskBytes / NODES, heapBytes / NODES, written.get()));
            System.out.printf(
                    Locale.ROOT,
                    "%5d s: %,d keys; each node has %.0f MB of disk and %.0f MB of heap%n",
                    i * SAMPLE_SECONDS,
                    written.get(),
                    diskBytes / MB / NODES,
                    heapBytes / MB / NODES);
        }
    }

    private boolean isFlat(String name, ToLongFunction<Sample> bytes, int third) {
        LongSummaryStatistics before =
                samples.subList(third, 2 * third).stream().mapToLong(bytes).summaryStatistics();
        LongSummaryStatistics last =
                samples.subList(2 * third, 3 * third).stream().mapToLong(bytes).summaryStatistics();
        boolean isFlat = last.getAverage() <= MOST_GROWTH * before.getAverage();
        System.out.printf(
                Locale.ROOT,
                "%s of a node %s: mean %.1f MB, then %.1f MB; peak %.1f MB, then %.1f MB%n",
                name,
                isFlat ? "is flat" : "grows",
                before.getAverage() / MB,
                last.getAverage() / MB,
                before.getMax() / MB,
                last.getMax() / MB);
        return isFlat;
    }
}
