package io.annulus.benchmarks.peers.cluster;

import io.annulus.benchmarks.cluster.Backend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Store;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Members of the {@code etcd} on the path, without encryption. The load generator is a further process, and calls member 1. */
public final class EtcdBackend implements Backend {
    private static final int CLIENT_PORT = 2379;
    private static final int PEER_PORT = 2380;

    @Override
    public boolean isEmbedded() {
        return false;
    }

    @Override
    public boolean startsConcurrently() {
        return true;
    }

    @Override
    public void startNode(ClusterSpec cluster, int number) {
        throw new UnsupportedOperationException("etcd runs only in a process of its own.");
    }

    @Override
    public List<String> nodeCommand(ClusterSpec cluster, int number, String classPath) {
        String members = IntStream.rangeClosed(1, cluster.nodes())
                .mapToObj(each -> "node" + each + "=" + url(cluster, each, PEER_PORT))
                .collect(Collectors.joining(","));
        return List.of(
                "etcd",
                "--name=node" + number,
                "--data-dir=" + cluster.directory(number),
                "--quota-backend-bytes=" + (8L << 30),
                "--initial-cluster=" + members,
                "--listen-peer-urls=" + url(cluster, number, PEER_PORT),
                "--initial-advertise-peer-urls=" + url(cluster, number, PEER_PORT),
                "--listen-client-urls=" + url(cluster, number, CLIENT_PORT),
                "--advertise-client-urls=" + url(cluster, number, CLIENT_PORT));
    }

    @Override
    public boolean isReady(String output) {
        return output.contains("ready to serve client requests");
    }

    @Override
    public Store connect(ClusterSpec cluster) {
        return new EtcdStore(
                Client.builder().endpoints(url(cluster, 1, CLIENT_PORT)).build().getKVClient());
    }

    private static String url(ClusterSpec cluster, int number, int port) {
        return "http://" + cluster.host(number) + ":" + port;
    }

    private record EtcdStore(KV keys) implements Store {
        @Override
        public void put(byte[] key, byte[] value, Callback callback) {
            keys.put(ByteSequence.from(key), ByteSequence.from(value))
                    .whenComplete((reply, failure) -> callback.onDone(null, failure));
        }

        @Override
        public void get(byte[] key, Callback callback) {
            keys.get(ByteSequence.from(key))
                    .thenApply(reply -> reply.getKvs().stream()
                            .map(entry -> entry.getValue().getBytes())
                            .findAny()
                            .orElse(null))
                    .whenComplete(callback::onDone);
        }
    }
}
