package io.annulus.itests.soak.cluster;

import java.util.List;

/** The nodes that a load calls. Any thread. */
public interface Target {

    /** The nodes that may get calls; never empty while a load runs. */
    List<Node> running();

    /** All writes that ended before this time have reached their owners. */
    long deliveredMillis();

    /** Takes the end of each call, and decides whether a failure is a finding. */
    void called(Node node, String keyspace, Reply reply, long startMillis);

    /** The cluster of a soak, whose monitor checks the calls. */
    record Monitored(Cluster cluster, Monitor monitor) implements Target {
        @Override
        public List<Node> running() {
            return cluster.running();
        }

        @Override
        public long deliveredMillis() {
            return cluster.deliveredMillis();
        }

        @Override
        public void called(Node node, String keyspace, Reply reply, long startMillis) {
            monitor.called(node, keyspace, reply, startMillis);
        }
    }
}
