package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;

/** Measures the heap that a restarted node keeps for each further key of 1 kB. The goal is stated for 2 and 20 million keys. */
public final class HeapPerKey {

    private static final int VALUE_BYTES = 1000;
    private static final double MAX_BYTES_PER_KEY = 2;

    private HeapPerKey() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, HeapPerKey::isMet);
    }

    private static boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException {
        long smallBytes = small.run(Step.RESTART).whole("heapBytes");
        long largeBytes = large.run(Step.RESTART).whole("heapBytes");
        double perKey = (double) (largeBytes - smallBytes) / (large.keys() - small.keys());
        return ScaleRow.print(
                "heap kept, keys of 1 kB, `-Xmx768m`",
                "at most 2 B for each further key",
                perKey <= MAX_BYTES_PER_KEY,
                "%.2f B; %.1f MB at %,d keys, %.1f MB at %,d",
                perKey,
                smallBytes / 1e6,
                small.keys(),
                largeBytes / 1e6,
                large.keys());
    }
}
