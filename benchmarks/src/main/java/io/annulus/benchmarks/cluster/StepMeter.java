package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Runs one step and measures it in consecutive windows. */
final class StepMeter {

    /** Lets replication to the slowest replica finish before the next step starts. */
    static final long PAUSE_MILLIS = 1500;

    private StepMeter() {}

    /** Returns one result per window. */
    static List<Result> measure(Step step, Store store, Dataset dataset, Timing timing, LocalCluster nodes)
            throws IOException, InterruptedException {
        AtomicReference<Window> window = new AtomicReference<>(new Window());
        Load load = step.start(store, dataset, window::get);
        TimeUnit.SECONDS.sleep(timing.rampSeconds());
        List<Result> results = new ArrayList<>();
        for (int i = 0; i < timing.windows(); i++) {
            results.add(measureWindow(window, timing.windowSeconds(), nodes));
        }
        results.get(results.size() - 1).put("unanswered", load.stop());
        Thread.sleep(PAUSE_MILLIS);
        return results;
    }

    private static Result measureWindow(AtomicReference<Window> window, int seconds, LocalCluster nodes)
            throws IOException, InterruptedException {
        Window measured = new Window();
        Window discarded = new Window();
        Usage before = Usage.sample(nodes);
        window.set(measured);
        long startNanos = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        window.set(discarded);
        long elapsedNanos = System.nanoTime() - startNanos;
        Usage after = Usage.sample(nodes);
        Result result = new Result();
        measured.report(result);
        after.reportSince(before, measured.replies(), result);
        return result.put("ops_per_s", measured.replies() * 1e9 / elapsedNanos);
    }
}
