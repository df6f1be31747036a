package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Results;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;

/** Compares the time from starting a node to its first answered read. The goal is stated for 2 and 20 million keys of 1 kB. */
public final class RestartTime {

    private static final int VALUE_BYTES = 1000;
    private static final int RUNS = 3;
    private static final double MAX_RATIO = 2;

    private RestartTime() {}

    public static void main(String[] args) throws InterruptedException {
        FilledStore.compare(args, VALUE_BYTES, RestartTime::isMet);
    }

    private static boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException {
        long smallMillis = medianMillis(small);
        long largeMillis = medianMillis(large);
        double ratio = (double) largeMillis / smallMillis;
        return ScaleRow.print(
                "time to serve after a restart",
                "at most 2 times as long",
                ratio <= MAX_RATIO,
                "%.2f; %,d ms at %,d keys, %,d ms at %,d",
                ratio,
                smallMillis,
                small.keys(),
                largeMillis,
                large.keys());
    }

    private static long medianMillis(FilledStore store) throws IOException, InterruptedException {
        double[] millis = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            millis[run] = store.run(Step.RESTART).whole("serveMillis");
        }
        return (long) Results.median(millis);
    }
}
