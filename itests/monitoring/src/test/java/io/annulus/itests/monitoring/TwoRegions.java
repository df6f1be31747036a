package io.annulus.itests.monitoring;

import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.JavaCommand;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Six {@link MonitoredNode} processes: 0 to 2 are region east, and 3 to 5 are west. */
final class TwoRegions implements AutoCloseable {
    private static final int NODES = 6;

    /** Those of the nodes, then of their gateways, then of Prometheus. They lie below the ephemeral ports. */
    private final List<Integer> ports = ThreadLocalRandom.current()
            .ints(12_000, 32_000)
            .distinct()
            .filter(TwoRegions::isFree)
            .limit(2 * NODES + 1)
            .boxed()
            .toList();

    private final List<ChildProcess> nodes = new ArrayList<>();

    void start(Path directory) throws IOException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            int first = i / 3 * 3;
            List<String> arguments = Stream.of(
                            directory,
                            first == 0 ? "east" : "west",
                            ports.get(i),
                            ports.get(NODES + i),
                            String.join(",", addresses().subList(first, first + 3)))
                    .map(String::valueOf)
                    .toList();
            nodes.add(ChildProcess.start(
                    JavaCommand.of(
                            directory,
                            List.of("-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                            System.getProperty("java.class.path"),
                            MonitoredNode.class.getName(),
                            arguments),
                    directory.resolve("node" + i + ".log")));
        }
        for (ChildProcess node : nodes) {
            node.awaitReady(() -> node.output().lines().anyMatch("serving"::equals));
        }
        tell("credentials", 0);
        tell("link east west " + ports.get(NODES + 3), 0);
        tell("link west east " + ports.get(NODES), 3);
    }

    List<String> addresses() {
        return ports.stream()
                .limit(NODES)
                .map(port -> MonitoredNode.HOST + ":" + port)
                .toList();
    }

    String spareAddress() {
        return MonitoredNode.HOST + ":" + ports.get(2 * NODES);
    }

    void tell(String command, int... numbers) throws IOException, InterruptedException {
        for (int number : numbers) {
            ChildProcess node = nodes.get(number);
            node.request(command);
            node.awaitReady(() -> node.output().contains("done " + command));
        }
    }

    String output(int number) throws IOException {
        return nodes.get(number).output();
    }

    void kill(int... numbers) {
        Arrays.stream(numbers).mapToObj(nodes::get).forEach(ChildProcess::kill);
    }

    @Override
    public void close() {
        nodes.forEach(ChildProcess::kill);
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
