package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;
import java.util.Locale;

/** Compares the writes and the slow reads of two nodes with small values, and prints the heap and restart time of each. */
public final class LargeNode {
    private static final int VALUE_BYTES = 16;
    private static final double MIN_WRITE_RATIO = 0.7;
    private static final double MAX_READ_RATIO = 2;

    private record Measured(double writesPerSecond, double readMicros, String text) {}

    private LargeNode() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, (small, large) -> isMet(measure(small), measure(large)));
    }

    private static boolean isMet(Measured small, Measured large) {
        double writes = large.writesPerSecond / small.writesPerSecond;
        double reads = large.readMicros / small.readMicros;
        return ScaleRow.print(
                "write rate and p99 of uniform reads, large against small",
                "0.7 or more; 2 or less",
                writes >= MIN_WRITE_RATIO && reads <= MAX_READ_RATIO,
                "%.2f; %.2f. %s. %s",
                writes,
                reads,
                small.text,
                large.text);
    }

    private static Measured measure(FilledStore store) throws IOException, InterruptedException {
        Result restart = store.run(Step.RESTART);
        double readMicros = UniformReads.read(store).number("read_p99_us");
        double writes = store.run(Step.WRITE).number("writesPerSecond");
        store.run(Step.SETTLE);
        return new Measured(
                writes,
                readMicros,
                String.format(
                        Locale.ROOT,
                        "%,d keys: %,.0f writes/s, p99 %,.0f us, heap %.0f MB, restart %,d ms",
                        store.keys(),
                        writes,
                        readMicros,
                        restart.number("heapBytes") / 1e6,
                        restart.whole("serveMillis")));
    }
}
