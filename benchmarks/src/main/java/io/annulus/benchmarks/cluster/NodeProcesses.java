package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The nodes of a cluster that run in processes of their own. Closing kills them. One thread. */
public final class NodeProcesses implements AutoCloseable {

    private final List<ChildProcess> processes = new ArrayList<>();

    /** Starts the nodes and waits until all are ready. */
    public void start(ClusterSpec cluster, Backend backend, String classPath) throws IOException, InterruptedException {
        for (int number = backend.isEmbedded() ? 2 : 1; number <= cluster.nodes(); number++) {
            ChildProcess process =
                    ChildProcess.start(backend.nodeCommand(cluster, number, classPath), cluster.log("node" + number));
            processes.add(process);
            if (!backend.startsConcurrently()) {
                awaitReady(process, backend);
            }
        }
        for (ChildProcess process : processes) {
            awaitReady(process, backend);
        }
    }

    private static void awaitReady(ChildProcess process, Backend backend) throws IOException, InterruptedException {
        process.awaitReady(() -> backend.isReady(process.output()));
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
    }

    List<Long> pids() {
        return processes.stream().map(ChildProcess::pid).toList();
    }

    /** The sum of the nodes' replies to a request of {@link HeapMeter}. */
    double sum(String request) throws IOException, InterruptedException {
        for (ChildProcess process : processes) {
            process.request(request);
        }
        double sum = 0;
        for (ChildProcess process : processes) {
            sum += Result.parse(process.awaitReply(Duration.ofMinutes(1))).number(request);
        }
        return sum;
    }

    void killLast() {
        processes.remove(processes.size() - 1).kill();
    }
}
