package io.annulus.benchmarks.ycsb;

import io.annulus.benchmarks.cluster.AnnulusBackend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.WarmUp;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.ChildProgram;
import java.util.Arrays;
import java.util.List;
import site.ycsb.Client;

/**
 * The main class of the JVM that runs one phase of YCSB and hosts node 1. YCSB's client ends its JVM, so each phase needs a new one. The
 * arguments are a {@link ClusterSpec}, the seconds of warm-up and the arguments of the client.
 */
public final class YcsbPhase {

    private YcsbPhase() {}

    public static void main(String[] arguments) {
        ChildProgram.run(() -> {
            ClusterSpec cluster = ClusterSpec.fromWords(List.of(arguments));
            // Starting the node here keeps its start and stop out of the run time that YCSB reports.
            AnnulusNode node = SharedNode.INSTANCE.acquire(() -> AnnulusBackend.joinAsFirstNode(cluster));
            WarmUp.run(node.keyspace(AnnulusBackend.KEYSPACE), Integer.parseInt(arguments[ClusterSpec.WORDS]));
            Client.main(Arrays.copyOfRange(arguments, ClusterSpec.WORDS + 1, arguments.length));
            return 0;
        });
    }
}
