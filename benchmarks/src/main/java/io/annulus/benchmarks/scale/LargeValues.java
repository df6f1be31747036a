package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;

/**
 * Measures puts of 300 kB on three nodes, and counts the files that one node stores them in. The argument is the number of
 * values (default 5,000). The coordinator sends each value to two peers.
 */
public final class LargeValues {

    private static final int VALUE_BYTES = 300_000;
    private static final int IN_FLIGHT = 16;

    private LargeValues() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long values = arguments.length == 0 ? 5_000 : Long.parseLong(arguments[0]);
        try (LocalCluster nodes = Rings.of(3, Rings.LATEST).start()) {
            double perSecond = NumberedKeys.fill(Rings.keyspace(nodes, 0), values, VALUE_BYTES, IN_FLIGHT)
                    .perSecond();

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
