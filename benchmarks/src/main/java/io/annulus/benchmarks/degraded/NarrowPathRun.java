package io.annulus.benchmarks.degraded;

import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Machines;
import io.annulus.rig.process.OwnPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lowers the path MTU of one node under load, without ICMP and then with it, and restores it. Exits with 1 if a call fails or a packet is
 * fragmented later than 10 s after a change, or if a node uses the wrong size.
 */
public final class NarrowPathRun {

    private static final List<Integer> MTUS = List.of(1_450, 1_400, 1_280);

    /** The longest packet with the default settings. */
    private static final int FULL_BYTES = 1_468;

    private static final int STEP_BYTES = 32;
    private static final int PER_SECOND = 6;
    private static final int VALUE_BYTES = 8_000;

    private NarrowPathRun() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(holds() ? 0 : 1);
    }

    private static boolean holds() throws IOException, InterruptedException {
        try (LocalCluster cluster = LoadedNode.cluster().withClusterKey();
                Machines machines = Machines.of(cluster)) {
            List<OwnPath> paths = new ArrayList<>();
            for (LocalNode node : cluster.nodes()) {
                paths.add(machines.path(node));
            }
            paths.get(0).dropAbove(MTUS.get(0));
            cluster.spawn();
            boolean holds = true;
            for (boolean hasIcmp : List.of(false, true)) {
                for (int mtu : MTUS) {
                    LoadedNode.begin(cluster, 10, PER_SECOND, VALUE_BYTES);
                    if (hasIcmp) {
                        paths.get(0).mtu(mtu);
                    } else {
                        paths.get(0).dropAbove(mtu);
                    }
                    holds &= check(cluster, "MTU " + mtu + (hasIcmp ? " with ICMP" : " without ICMP"), mtu);
                }
                paths.get(0).restore();
                for (OwnPath path : paths) {
                    path.forgetMtus();
                }
                LoadedNode.begin(cluster, 30, PER_SECOND, VALUE_BYTES);
                holds &= check(cluster, "Restored", FULL_BYTES);
            }
            return holds;
        }
    }

    private static boolean check(LocalCluster cluster, String step, int mtu) throws IOException, InterruptedException {
        long early = LoadedNode.await(cluster).stream()
                .mapToLong(LoadedNode.Result::failures)
                .sum();
        LoadedNode.begin(cluster, 4, PER_SECOND, VALUE_BYTES);
        List<LoadedNode.Result> results = LoadedNode.await(cluster);
        long failures = results.stream().mapToLong(LoadedNode.Result::failures).sum();
        long fragments =
                results.stream().mapToLong(LoadedNode.Result::fragments).sum();
        List<Long> used = results.stream().map(LoadedNode.Result::mtu).toList();
        System.out.println(step + ": packets of " + used + " bytes; " + early + " calls failed at first and " + failures
                + " later; " + fragments + " fragments");
        return failures + fragments == 0 && used.stream().allMatch(bytes -> bytes <= mtu && bytes > mtu - STEP_BYTES);
    }
}
