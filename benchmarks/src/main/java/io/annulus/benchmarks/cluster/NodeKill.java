package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.LocalCluster;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Kills one node with SIGKILL under a fixed-rate mix on uniformly chosen keys, and measures the operations that the kill can affect. */
final class NodeKill {

    static final int PER_SECOND = 300;

    private NodeKill() {}

    /** Runs the load for two window lengths before the kill and four after it. */
    static Result measure(Store store, Dataset dataset, Timing timing, LocalCluster nodes) throws InterruptedException {
        Window beforeKill = new Window();
        Window afterKill = new Window();
        // Operations count by the time they end, so those in flight during the kill are included.
        AtomicReference<Window> window = new AtomicReference<>(beforeKill);
        Load load = new Workload(store, dataset, random -> random.nextLong(dataset.keys()), 0.5)
                .pace(PER_SECOND, window::get);
        TimeUnit.SECONDS.sleep(2L * timing.windowSeconds());
        window.set(afterKill);
        nodes.node(nodes.nodes().size() - 1).kill();
        TimeUnit.SECONDS.sleep(4L * timing.windowSeconds());
        Result result = new Result().put("unanswered", load.stop());
        afterKill.report(result);
        Result before = new Result();
        beforeKill.report(before);
        return result.put("slowest_ms", slowestMillis(result)).put("slowest_before_kill_ms", slowestMillis(before));
    }

    private static double slowestMillis(Result result) {
        return Math.max(result.number("read_max_us"), result.number("write_max_us")) / 1e3;
    }
}
