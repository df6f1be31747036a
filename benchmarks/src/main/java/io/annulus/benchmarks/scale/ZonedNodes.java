package io.annulus.benchmarks.scale;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.JavaCommand;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whole nodes on loopback, with a cluster key and a rack each. The founders are in the zones in turn, and later nodes are in the first. Nodes
 * run in this JVM, or in a child JVM if they are to be killed. Closing deletes their data.
 */
public final class ZonedNodes implements AutoCloseable {

    static final List<KeyspaceSettings> KEYSPACES = List.of(
            KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3),
            KeyspaceSettings.of("causal", KeyspaceMode.CAUSAL, 3));

    private static final int LIMIT_SECONDS = 300;
    private static final String HOST = "127.0.0.1";

    private final Layout layout;
    private final List<AnnulusNode> local = new ArrayList<>();
    private final List<ChildProcess> children = new ArrayList<>();

    /** @param settings keys and values in turn */
    private record Layout(Path directory, int firstPort, int founders, int zones, List<String> settings) {

        AnnulusNode start(int number) {
            AnnulusConfig config = AnnulusConfig.in(
                            directory.resolve(idOf(number).name()))
                    .withAddress(HOST, firstPort + number)
                    .withName(idOf(number).name())
                    .withRack("zone" + (number < founders ? number % zones : 0) + "/rack" + number)
                    .withSeeds(IntStream.range(0, founders)
                            .mapToObj(i -> HOST + ":" + (firstPort + i))
                            .toArray(String[]::new))
                    .withClusterKey(directory.resolve("cluster.key"))
                    .withKeyspaces(KEYSPACES.toArray(KeyspaceSettings[]::new));
            for (int i = 0; i < settings.size(); i += 2) {
                config = config.with(settings.get(i), settings.get(i + 1));
            }
            return config.start();
        }
    }

    /** Starts no node. */
    ZonedNodes(int founders, int later, int zones, String... settings) throws IOException {
        layout = new Layout(
                Files.createTempDirectory("annulus-zones"),
                freePorts(founders + later),
                founders,
                zones,
                List.of(settings));
        AnnulusConfig.createClusterKey(layout.directory.resolve("cluster.key"));
    }

    /** The child JVM of {@link #startApart}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Layout layout = new Layout(
                Path.of(arguments[1]),
                Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]),
                List.of(arguments).subList(5, arguments.length));
        Program.runChild(() -> {
            Stream.of(arguments[0].split(",")).map(Integer::valueOf).forEach(layout::start);
            Program.awaitKill();
            return 0;
        });
    }

    /** Consecutive ports below the ephemeral ones, which the nodes' own sockets could take before a late node binds its port. */
    private static int freePorts(int count) throws IOException {
        int first = 20_000;
        for (int port = first; port < 32_000; port++) {
            try {
                new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
            } catch (BindException taken) {
                first = port + 1;
            }
            if (port + 1 - first == count) {
                return first;
            }
        }
        throw new IOException("Found no " + count + " consecutive free UDP ports from 20000 to 32000.");
    }

    static NodeId idOf(int number) {
        return new NodeId("node" + number);
    }

    Path directory() {
        return layout.directory;
    }

    /** Starts nodes in this JVM, on their data if they have run before. */
    List<AnnulusNode> start(IntStream numbers) {
        int before = local.size();
        numbers.forEach(number -> local.add(layout.start(number)));
        return List.copyOf(local.subList(before, local.size()));
    }

    /** Starts nodes in one new JVM. */
    ChildProcess startApart(List<Integer> numbers) throws IOException {
        List<String> arguments = Stream.concat(
                        Stream.<Object>of(
                                        numbers.stream().map(String::valueOf).collect(Collectors.joining(",")),
                                        layout.directory,
                                        layout.firstPort,
                                        layout.founders,
                                        layout.zones)
                                .map(String::valueOf),
                        layout.settings.stream())
                .toList();
        Path home = layout.directory.resolve("jvm" + children.size());
        ChildProcess child = ChildProcess.start(
                JavaCommand.of(
                        home,
                        List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "--add-opens=java.base/java.lang=ALL-UNNAMED"),
                        System.getProperty("java.class.path"),
                        ZonedNodes.class.getName(),
                        arguments),
                home.resolve("log"));
        children.add(child);
        return child;
    }

    /** Waits until the nodes of this JVM serve all keyspaces and see so many nodes up. */
    void awaitUp(int count) throws IOException, InterruptedException {
        await(count + " nodes to be up", () -> local.stream()
                .map(AnnulusNode::annulus)
                .allMatch(node -> node.status().serving()
                        && node.status().membersUp() == count
                        && KEYSPACES.stream().allMatch(keyspace -> node.keyspace(keyspace.name())
                                .isPresent())));
    }

    /** Waits until the nodes of this JVM have the same settled ring, no hints and no problems. */
    void awaitRest() throws IOException, InterruptedException {
        await("the ring to come to rest", () -> local.stream()
                .map(AnnulusNode::annulus)
                .allMatch(node -> node.status().hints().records() == 0
                        && node.diagnose().isEmpty()
                        && node.ring()
                                .ring()
                                .filter(ring -> ring.movement().isEmpty() && ring.epoch() == ring().epoch())
                                .isPresent()));
    }

    /**
     * Waits until no message has been seen in a queue for five seconds. A new ring opens the streams between all of its nodes at once, which
     * overloads a machine that dozens of them share.
     */
    void awaitConnections() throws IOException, InterruptedException {
        AtomicInteger calmSeconds = new AtomicInteger();
        await("the nodes to connect", () -> {
            boolean isWaiting = local.stream()
                    .flatMap(node -> node.peerTraffic().stream())
                    .anyMatch(peer -> peer.waitingBytes() > 0);
            return calmSeconds.updateAndGet(seconds -> isWaiting ? 0 : seconds + 1) > 5;
        });
    }

    Ring ring() {
        return local.get(0).annulus().ring().ring().orElseThrow();
    }

    private void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
            if (seconds == LIMIT_SECONDS) {
                for (ChildProcess child : children) {
                    System.err.println(child.output());
                }
                local.forEach(node -> System.err.println(
                        node.annulus().status() + " " + node.annulus().diagnose()));
                throw new IOException("Waited " + seconds + " s for " + what + ".");
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** Stops the nodes together, because each may wait some seconds for the others. */
    @Override
    public void close() throws IOException {
        children.forEach(ChildProcess::kill);
        local.stream()
                .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task, "bench-stop").start()))
                .toList()
                .forEach(CompletableFuture::join);
        OutputDirectory.deleteTree(layout.directory);
    }
}
