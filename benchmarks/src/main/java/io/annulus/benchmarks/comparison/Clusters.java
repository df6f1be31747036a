package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Task;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The running clusters, each in a network namespace of its own. One thread. */
final class Clusters {
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(30);

    private final Map<Side, ChildProcess> hosts = new EnumMap<>(Side.class);
    private final Map<Side, String> classPaths;
    private final Set<Turn> begun = new HashSet<>();
    private final int keys;
    private final OutputDirectory output;

    Clusters(Map<Side, String> classPaths, int keys, OutputDirectory output) {
        this.classPaths = classPaths;
        this.keys = keys;
        this.output = output;
    }

    boolean isRunning(Side side) {
        return hosts.containsKey(side);
    }

    boolean hasRun(Turn turn) {
        return begun.contains(turn);
    }

    /** Sends a request of {@link ClusterHost}. The cold load gets a new cluster. */
    void begin(Turn turn, String durations) throws IOException {
        Side side = turn.side();
        if (turn.task() == Task.COLD) {
            stop(side);
            ClusterSpec cluster = side.cluster(output);
            List<String> command =
                    cluster.generatorCommand(classPaths.get(side), ClusterHost.class, List.of(Integer.toString(keys)));
            hosts.put(side, ChildProcess.start(cluster.network().isolate(command), cluster.log("generator")));
        }
        begun.add(turn);
        hosts.get(side).request(turn.task() + " " + durations);
    }

    Result await(Turn turn) throws IOException, InterruptedException {
        return Result.parse(hosts.get(turn.side()).awaitReply(REPLY_LIMIT));
    }

    /** Kills a cluster if it runs, and deletes its data. */
    void stop(Side side) throws IOException {
        if (isRunning(side)) {
            begun.removeIf(turn -> turn.side() == side);
            hosts.remove(side).kill();
            Directories.deleteTree(side.cluster(output).output().data());
        }
    }

    /** Stops a cluster after a failure, and moves its logs out of the way of the next one. */
    void abandon(Side side, String reason) throws IOException {
        if (isRunning(side)) {
            stop(side);
            Path root = side.cluster(output).output().root();
            Files.move(root, root.resolveSibling(root.getFileName() + "-" + reason));
        }
    }
}
