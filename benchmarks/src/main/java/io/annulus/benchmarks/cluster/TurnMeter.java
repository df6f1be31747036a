package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.ProcFs;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Measures one cluster among several that take turns on a machine. One thread of the JVM that hosts node 1. */
final class TurnMeter {
    private static final long LOOK_MILLIS = 250;
    private static final int MAX_LOOKS = 120;
    private static final double RESTING_CORES = 0.2;

    /** A second, which is the period at which a node looks for background work. */
    private static final int RESTING_LOOKS = 4;

    private final LocalCluster nodes;
    private final HeapMeter heap = new HeapMeter();

    TurnMeter(LocalCluster nodes) {
        this.nodes = nodes;
    }

    /** Runs a load, without regard to the work that it leaves behind. */
    Result run(Function<Load.Listener, Load> starter, int seconds) throws IOException, InterruptedException {
        Window window = new Window();
        Usage before = Usage.sample(nodes);
        long startNanos = System.nanoTime();
        Load load = starter.apply(() -> window);
        TimeUnit.SECONDS.sleep(seconds);
        Result result = new Result().put("unanswered", load.stop());
        result.put("ops_per_s", window.replies() * 1e9 / (System.nanoTime() - startNanos));
        Usage after = Usage.sample(nodes);
        after.reportSince(before, window.replies(), result);
        window.report(result);
        double micros = after.microsWithoutJitSince(before);
        return result.put("cpu_without_jit_us_per_op", micros / window.replies())
                .put(
                        "percent_of_core_per_node",
                        1e5
                                * micros
                                / (after.nanos() - before.nanos())
                                / nodes.nodes().size());
    }

    /** Runs a load and waits for its background work. The rate is lowered as if that CPU time had been spent under load. */
    Result runAndSettle(Function<Load.Listener, Load> starter, int seconds) throws IOException, InterruptedException {
        double allocated = sum(HeapMeter.ALLOCATED);
        Result result = run(starter, seconds);
        Usage stopped = Usage.sample(nodes);
        long restingMicros = settle();
        Usage settled = Usage.sample(nodes);
        double operations = result.number("ops");
        double leftShare = Math.max(0, settled.microsWithoutJitSince(stopped) - restingMicros)
                / operations
                / result.number("cpu_us_per_op");
        double rate = result.number("ops_per_s");
        return result.put("ops_per_s_under_load", rate)
                .put("ops_per_s", rate / (1 + leftShare))
                .put("settle_seconds", (settled.nanos() - stopped.nanos()) / 1e9)
                .put("allocated_kb_per_op", (sum(HeapMeter.ALLOCATED) - allocated) / operations / 1e3);
    }

    /** Waits up to 30 s for the cluster to come to rest, and returns the CPU time that it used at rest. */
    long settle() throws IOException, InterruptedException {
        int resting = 0;
        long restingMicros = 0;
        for (int look = 0; look < MAX_LOOKS && resting < RESTING_LOOKS; look++) {
            long before = cpuMicros();
            Thread.sleep(LOOK_MILLIS);
            long used = cpuMicros() - before;
            resting = used <= RESTING_CORES * LOOK_MILLIS * 1e3 ? resting + 1 : 0;
            restingMicros = resting > 0 ? restingMicros + used : 0;
        }
        return restingMicros;
    }

    double liveMibPerNode() throws IOException, InterruptedException {
        return sum(HeapMeter.LIVE) / nodes.nodes().size() / (1 << 20);
    }

    private double sum(String request) throws IOException, InterruptedException {
        double sum = 0;
        for (ChildProcess child : nodes.children()) {
            sum += Result.parse(child.ask(request)).number(request);
        }
        return sum + heap.answer(request).number(request);
    }

    private long cpuMicros() throws IOException {
        long micros = ProcFs.cpuMicros(ProcessHandle.current().pid());
        for (ChildProcess child : nodes.children()) {
            micros += ProcFs.cpuMicros(child.pid());
        }
        return micros;
    }
}
