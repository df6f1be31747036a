package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.StandingCluster;
import io.annulus.benchmarks.cluster.Task;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.ycsb.WorkloadA;
import io.annulus.rig.process.ChildProgram;
import java.util.List;

/** The main class of the JVM that hosts node 1 of one side. Its arguments are a {@link ClusterSpec} and the number of keys. */
public final class ClusterHost {
    private ClusterHost() {}

    /** Answers {@code TASK SECONDS} with a measured turn, and {@code TASK SECONDS LIMIT} with a warm-up. */
    public static void main(String[] arguments) {
        ChildProgram.run(() -> {
            int keys = Integer.parseInt(arguments[ClusterSpec.WORDS]);
            StandingCluster cluster = new StandingCluster(
                    ClusterSpec.fromWords(List.of(arguments)), keys, keyspace -> new WorkloadA(keyspace, keys));
            Program.serve(request -> {
                String[] words = request.split(" ");
                Task task = Task.valueOf(words[0]);
                int seconds = Integer.parseInt(words[1]);
                return words.length == 2
                        ? cluster.measure(task, seconds)
                        : cluster.warmUp(task, seconds, Integer.parseInt(words[2]));
            });
            return 0;
        });
    }
}
