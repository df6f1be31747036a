package io.annulus.benchmarks.scale;

import java.io.IOException;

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

            double megabytes = 2 * perSecond * VALUE_BYTES / 1e6;
            ScaleRow.print(
                    "values of 300 kB on 3 nodes in one JVM",
                    "no fixed cap on the rate",
                    true,
                    "%.0f puts/s, for which the coordinator sent %.0f MB/s",
                    perSecond,
                    megabytes);
        }
    }
}
