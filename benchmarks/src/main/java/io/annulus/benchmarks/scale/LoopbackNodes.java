package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Nodes with default settings and a cluster key in this JVM. The first three form the ring, or all. Closing deletes their data. */
final class LoopbackNodes implements AutoCloseable {

    static final int LIMIT_SECONDS = 120;

    private static final String HOST = "127.0.0.1";
    private static final int FOUNDERS = 3;

    private final Path directory = Files.createTempDirectory("annulus-scale");
    private final List<Integer> boundPorts = new ArrayList<>();
    private final List<Integer> advertisedPorts = new ArrayList<>();
    private final List<String> settings = new ArrayList<>();
    private final List<AnnulusNode> nodes = new ArrayList<>();
    private int founders = FOUNDERS;
    private KeyspaceSettings keyspace = KeyspaceSettings.of("bench", KeyspaceMode.LAST_WRITE_WINS, FOUNDERS);

    /** Maps the port that a node binds to the port at which other nodes reach it. */
    interface Ports {
        int advertised(int bound) throws IOException;
    }

    /** Chooses ports for {@code count} nodes, and starts none. */
    LoopbackNodes(int count, Ports ports) throws IOException {
        List<DatagramSocket> reserved = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            reserved.add(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
            boundPorts.add(reserved.get(i).getLocalPort());
            advertisedPorts.add(ports.advertised(boundPorts.get(i)));
        }
        reserved.forEach(DatagramSocket::close);
        AnnulusConfig.createClusterKey(directory.resolve("cluster.key"));
    }

    /** Starts the founders, and returns the first one. */
    AnnulusNode startRing() {
        for (int i = 0; i < founders; i++) {
            startNext();
        }
        awaitAll();
        return nodes.get(0);
    }

    /** Starts all nodes as the members of one new ring. */
    void startAll() {
        founders = boundPorts.size();
        startRing();
    }

    AnnulusNode startNext() {
        nodes.add(start(nodes.size()));
        return nodes.get(nodes.size() - 1);
    }

    /** Sets values, given as KEY=VALUE, for the nodes that start from now on. */
    void configure(List<String> more) {
        settings.addAll(more);
    }

    /** Makes the keyspace causal. Call it before the first node starts. */
    void useCausalKeyspace() {
        keyspace = KeyspaceSettings.of(keyspace.name(), KeyspaceMode.CAUSAL, FOUNDERS);
    }

    AnnulusNode node(int number) {
        return nodes.get(number);
    }

    Keyspace keyspace(int number) {
        return nodes.get(number).keyspace(keyspace.name());
    }

    /** Stops a node if it runs, and starts it again. */
    void restart(int number) {
        nodes.get(number).close();
        nodes.set(number, start(number));
        nodes.get(number).awaitServing(LIMIT_SECONDS);
    }

    static byte[] key(long number) {
        return ("key" + number).getBytes(StandardCharsets.UTF_8);
    }

    private AnnulusNode start(int number) {
        AnnulusConfig config = AnnulusConfig.in(directoryOf(number))
                .withAddress(HOST, advertisedPorts.get(number))
                .withName(nameOf(number))
                .withSeeds(advertisedPorts.stream()
                        .limit(founders)
                        .map(port -> HOST + ":" + port)
                        .toArray(String[]::new))
                .withClusterKey(directory.resolve("cluster.key"))
                .withKeyspaces(keyspace);
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("Expected KEY=VALUE, but got '" + setting + "'.");
            }
            config = config.with(pair[0], pair[1]);
        }
        return config.boundTo(HOST, boundPorts.get(number)).start();
    }

    void awaitAll() {
        for (AnnulusNode node : nodes) {
            node.awaitServing(LIMIT_SECONDS);
            node.awaitMembersUp(nodes.size(), LIMIT_SECONDS);
        }
    }

    static String nameOf(int number) {
        return "node" + number;
    }

    Path directoryOf(int number) {
        return directory.resolve(nameOf(number));
    }

    /** Writes incompressible values to all three replicas through the first node. Throws if a write fails. */
    void fill(long count, int valueBytes, int inFlight) {
        Keyspace first = keyspace(0);
        Random random = new Random(1);
        Deque<CompletableFuture<?>> writes = new ArrayDeque<>();
        for (long i = 0; i < count; i++) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            writes.add(first.put(key(i), value, WriteOptions.acks(FOUNDERS)).toCompletableFuture());
            if (writes.size() == inFlight) {
                writes.remove().join();
            }
        }
        writes.forEach(CompletableFuture::join);
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(AnnulusNode::close);
        OutputDirectory.deleteTree(directory);
    }
}
