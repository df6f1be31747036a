package io.annulus.benchmarks.degraded;

import io.annulus.api.Keyspace;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.LoadDriver;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A node in a child JVM that loads itself on request. Each operation is a put and a read of a new key, in the three modes by turns. */
public final class LoadedNode {

    private static final List<String> MODES = List.of("causal", "last-write-wins", "linearizable");

    private final AnnulusNode node;
    private int keys;

    /**
     * What one node measured during a load.
     *
     * @param fragments the IP fragments that its host created
     * @param mtu of its narrowest path at the end, or 0 on loopback
     * @param isSlow whether it reported a slow disk at the end
     */
    record Result(long failures, long p99Nanos, long fragments, long mtu, boolean isSlow) {}

    private LoadedNode(AnnulusNode node) {
        this.node = node;
    }

    public static void main(String[] settings) {
        NodeProgram.run(settings, node -> new LoadedNode(node)::answer);
    }

    /** Three stopped nodes. Without the optimizing compiler, their latency settles within seconds. */
    static LocalCluster cluster() throws IOException {
        LocalCluster cluster =
                LocalCluster.temporary(3).withProgram(LoadedNode.class, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"));
        MODES.forEach(mode -> cluster.withKeyspace(mode, mode));
        return cluster;
    }

    /** Starts the load on each node. */
    static void begin(LocalCluster cluster, int seconds, int perSecond, int valueBytes) throws IOException {
        for (ChildProcess child : cluster.children()) {
            child.request(seconds + " " + perSecond + " " + valueBytes);
        }
    }

    static List<Result> await(LocalCluster cluster) throws IOException, InterruptedException {
        List<Result> results = new ArrayList<>();
        for (ChildProcess child : cluster.children()) {
            long[] numbers = numbersOf(child.awaitReply(Duration.ofMinutes(5)));
            results.add(new Result(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4] == 1));
        }
        return results;
    }

    private String answer(String request) throws IOException {
        long[] asked = numbersOf(request);
        byte[] value = new byte[(int) asked[2]];
        new Random(1).nextBytes(value);
        long fragments = fragments();
        LoadDriver.Outcome outcome =
                LoadDriver.pace(System.nanoTime(), (int) asked[1], number -> number < asked[0] * asked[1], number -> {
                    Keyspace keyspace = node.keyspace(MODES.get(number % MODES.size()));
                    byte[] key = (ProcessHandle.current().pid() + "-" + keys++).getBytes(StandardCharsets.UTF_8);
                    return keyspace.put(key, value).thenCompose(written -> keyspace.get(key));
                });
        return outcome.failures().total() + " " + outcome.latencies().percentile(99) + " " + (fragments() - fragments)
                + " " + metric("annulus_path_mtu_bytes") + " " + metric("annulus_disk_slow");
    }

    private long metric(String name) {
        return (long) node.monitor()
                .metrics()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static long fragments() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("/proc/net/snmp"));
        return Long.parseLong(
                lines.get(1).split(" ")[List.of(lines.get(0).split(" ")).indexOf("FragCreates")]);
    }

    private static long[] numbersOf(String line) {
        return Stream.of(line.split(" ")).mapToLong(Long::parseLong).toArray();
    }
}
