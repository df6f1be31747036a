package io.annulus.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures puts of 300 kB on three nodes, and counts the files that one node stores them in. The argument is the number of
 * values (default 5,000). The coordinator sends each value to two peers.
 */
public final class LargeValues {

    private static final int VALUE_BYTES = 300_000;
    private static final int IN_FLIGHT = 16;

    private LargeValues() {}

    public static void main(String[] arguments) throws IOException {
        long values = arguments.length == 0 ? 5_000 : Long.parseLong(arguments[0]);
        try (LoopbackNodes nodes = new LoopbackNodes(3, port -> port)) {
            nodes.startRing();
            long start = System.nanoTime();
            nodes.fill(values, VALUE_BYTES, IN_FLIGHT);
            double perSecond = values / ((System.nanoTime() - start) / 1e9);

            System.out.printf(
                    Locale.ROOT,
                    "values of 300 kB: %.0f puts/s, %.0f MB/s sent by the coordinator (goal: no fixed cap; release 0.1 stops"
                            + " at 128 MB/s); %d value files for %d SSTables (goal: they grow no faster than the SSTables)%n",
                    perSecond,
                    2 * perSecond * VALUE_BYTES / 1e6,
                    count(nodes.directoryOf(0), "values", ".val"),
                    count(nodes.directoryOf(0), "sstables", ".sst"));
        }
    }

    /** Lists only names, because compaction may delete files meanwhile. */
    private static long count(Path data, String folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(suffix)).count();
        }
    }
}
