package io.annulus.benchmarks.cluster;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.List;

/** Starts the nodes of one product and connects to them. An implementation has a public constructor without parameters. */
public interface Backend {

    /** Starts a node inside this JVM. It runs until the JVM ends. */
    void startNode(ClusterSpec cluster, int number) throws IOException;

    /** Connects the load generator after all node processes are ready, and waits until the cluster serves requests. */
    Store connect(ClusterSpec cluster) throws IOException, InterruptedException;

    /** Whether {@link #connect} starts node 1 inside the load generator. */
    default boolean isEmbedded() {
        return true;
    }

    /** The command of a node process. By default, it is a JVM with the given class path that calls {@link #startNode}. */
    default List<String> nodeCommand(ClusterSpec cluster, int number, String classPath) throws IOException {
        return NodeLauncher.command(cluster, number, classPath);
    }

    /** Starts the nodes that have processes of their own, and waits until all are ready. */
    default LocalCluster spawn(ClusterSpec cluster, String classPath) throws IOException, InterruptedException {
        LocalCluster nodes = LocalCluster.in(cluster.output().data(), cluster.nodes());
        for (int number = isEmbedded() ? 2 : 1; number <= cluster.nodes(); number++) {
            nodes.node(number - 1).spawn(nodeCommand(cluster, number, classPath), cluster.log("node" + number));
            if (!startsConcurrently() || number == cluster.nodes()) {
                for (ChildProcess child : nodes.children()) {
                    child.awaitReady(() -> isReady(child.output()));
                }
            }
        }
        return nodes;
    }

    /** Whether the node processes may start at the same time, instead of each after the previous one is ready. */
    default boolean startsConcurrently() {
        return false;
    }

    /** Whether a node process has finished starting, given its output so far. */
    default boolean isReady(String output) {
        return output.contains(NodeLauncher.READY);
    }
}
