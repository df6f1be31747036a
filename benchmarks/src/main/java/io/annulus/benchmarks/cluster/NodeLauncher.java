package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Program;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.JavaCommand;
import java.io.IOException;
import java.util.List;

/** The main class of a node process. */
public final class NodeLauncher {

    static final String READY = "The benchmark node is ready.";

    private NodeLauncher() {}

    public static void main(String[] arguments) {
        ChildProgram.run(() -> {
            ClusterSpec cluster = ClusterSpec.fromWords(List.of(arguments));
            cluster.contender()
                    .product()
                    .newBackend()
                    .startNode(cluster, Integer.parseInt(arguments[ClusterSpec.WORDS]));
            System.out.println(READY);
            Program.serve(new HeapMeter());
            return 0;
        });
    }

    static List<String> command(ClusterSpec cluster, int number, String classPath) throws IOException {
        return JavaCommand.of(
                cluster.directory(number),
                cluster.contender().product().nodeOptions(),
                classPath,
                NodeLauncher.class.getName(),
                cluster.toWords(List.of(Integer.toString(number))));
    }
}
