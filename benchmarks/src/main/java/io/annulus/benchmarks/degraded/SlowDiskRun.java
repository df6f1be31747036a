package io.annulus.benchmarks.degraded;

import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.OwnSyncs;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Compares the p99 while each sync of the third node takes 500 ms with the calm one before and after. Exits with 1 above twice that on another node. */
public final class SlowDiskRun {

    private static final int SETTLING_SECONDS = 15;
    private static final int MEASURED_SECONDS = 20;
    private static final int SICK = 2;

    private SlowDiskRun() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(holds() ? 0 : 1);
    }

    private static boolean holds() throws IOException, InterruptedException {
        try (LocalCluster cluster = LoadedNode.cluster()) {
            OwnSyncs syncs = OwnSyncs.of(cluster, cluster.node(SICK));
            cluster.spawn();
            load(cluster, SETTLING_SECONDS);
            List<LoadedNode.Result> before = load(cluster, MEASURED_SECONDS);
            syncs.delayMillis(500);
            boolean holds = load(cluster, SETTLING_SECONDS).get(SICK).isSlow();
            System.out.println("Reported within " + SETTLING_SECONDS + " s: " + holds);
            List<LoadedNode.Result> slow = load(cluster, MEASURED_SECONDS);
            syncs.delayMillis(0);
            load(cluster, SETTLING_SECONDS);
            List<LoadedNode.Result> after = load(cluster, MEASURED_SECONDS);
            for (int i = 0; i < slow.size(); i++) {
                double ratio = ratio(
                        before.get(i).p99Nanos(),
                        slow.get(i).p99Nanos(),
                        after.get(i).p99Nanos());
                System.out.printf(
                        Locale.ROOT,
                        "Node %d: p99 %.1f ms before, %.1f ms with the slow disk, %.1f ms after; ratio %.2f; %d failed%n",
                        i,
                        before.get(i).p99Nanos() / 1e6,
                        slow.get(i).p99Nanos() / 1e6,
                        after.get(i).p99Nanos() / 1e6,
                        ratio,
                        slow.get(i).failures());
                holds &= i == SICK || ratio <= 2 && slow.get(i).failures() == 0;
            }
            return holds;
        }
    }

    /** Compares with the faster calm run, because the JVMs may still be warming up in the first. */
    static double ratio(long beforeNanos, long slowNanos, long afterNanos) {
        return (double) slowNanos / Math.min(beforeNanos, afterNanos);
    }

    private static List<LoadedNode.Result> load(LocalCluster cluster, int seconds)
            throws IOException, InterruptedException {
        LoadedNode.begin(cluster, seconds, 40, 100);
        return LoadedNode.await(cluster);
    }
}
