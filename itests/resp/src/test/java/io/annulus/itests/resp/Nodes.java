package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.resp.RespServer;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Real nodes on the loopback address. Database 0 is linearizable, 1 is causal and 2 is last-write-wins. */
final class Nodes {
    static final List<String> DATABASES = List.of("redis", "default", "latest");

    private Nodes() {}

    /** Runs {@link #member} until the test's JVM ends. */
    public static void main(String[] arguments) throws IOException {
        try (AnnulusNode node = member(List.of(arguments));
                RespServer server = serve(node.annulus(), Map.of("port", arguments[4]))) {
            node.awaitServing(120);
            System.out.println("serving on " + server.port());
            System.in.readAllBytes();
        }
    }

    /** @param arguments the directory, the advertised port, the bound port and the seeds */
    static AnnulusNode member(List<String> arguments) {
        return AnnulusConfig.in(Path.of(arguments.get(0)))
                .withAddress("127.0.0.1", Integer.parseInt(arguments.get(1)))
                .withSeeds(arguments.get(3).split(","))
                .with("annulus.keyspace-redis", "mode", "linearizable")
                .with("annulus.keyspace-latest", "mode", "last-write-wins")
                .boundTo("127.0.0.1", Integer.parseInt(arguments.get(2)))
                .start();
    }

    static AnnulusNode single(Path directory) throws IOException {
        String port = Integer.toString(freePort());
        AnnulusNode node = member(List.of(directory.toString(), port, port, "127.0.0.1:" + port));
        node.awaitServing(60);
        return node;
    }

    static RespServer serve(Annulus annulus, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("databases", String.join(",", DATABASES));
        return RespServer.start(annulus, all);
    }

    /** Free for TCP and UDP, and below the ephemeral ports, which a client could take while a node is down. */
    static int freePort() throws IOException {
        for (int tries = 1; ; tries++) {
            int port = ThreadLocalRandom.current().nextInt(12_000, 32_000);
            try {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (SocketException e) {
                if (tries == 100) {
                    throw e;
                }
            }
        }
    }

    static Executor after(long millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run);
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        for (int looks = 0; !condition.call(); looks++) {
            assertTrue(looks < 3000, "Timed out waiting until " + what);
            CompletableFuture.runAsync(() -> {}, after(20)).join();
        }
    }

    /** A program that the profile {@code valkey} has installed. */
    static String tool(String name) {
        return Path.of(
                        Objects.requireNonNull(System.getProperty("annulus.tools"), "Run this test with -Pvalkey."),
                        name.split("-")[0],
                        "bin",
                        name)
                .toString();
    }

    static String runTool(String name, int port, String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(tool(name), "-h", "127.0.0.1", "-p", Integer.toString(port)));
        command.addAll(List.of(arguments.split(" ")));
        return ChildProcess.run(command, Path.of("target", name + ".log").toAbsolutePath(), Duration.ofMinutes(5))
                .strip();
    }
}
