package io.annulus.embedded;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.RegionLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The program of {@link SmallRuntimeTest}. Arguments: a directory, two free UDP ports, and uses. It prints a line for each use. */
final class SmallRuntimeNodes {
    private static final String HOST = "127.0.0.1";

    private final Path root;
    private final List<Integer> ports;

    private SmallRuntimeNodes(Path root, List<Integer> ports) {
        this.root = root;
        this.ports = ports;
    }

    public static void main(String[] arguments) throws IOException {
        List<Integer> ports = List.of(Integer.valueOf(arguments[1]), Integer.valueOf(arguments[2]));
        for (String use : List.of(arguments).subList(3, arguments.length)) {
            try {
                new SmallRuntimeNodes(Files.createDirectory(Path.of(arguments[0], use)), ports).run(use);
                System.out.println(use + ": works");
            } catch (RuntimeException e) {
                System.out.println(use + ": " + e.getMessage());
            }
        }
    }

    private void run(String use) throws IOException {
        switch (use) {
            case "key" -> meetWithKey();
            case "link" -> link();
            case "gateway" -> gateway(0, freePort()).close();
            case "caller" -> {
                Files.createFile(root.resolve("east.to.west.p12"));
                config(0).start().close();
            }
            default -> {
                write();
                write();
            }
        }
    }

    /** The second call also opens what the first one stored. */
    private void write() {
        try (AnnulusNode node = config(0).start()) {
            node.awaitServing(60);
            node.keyspace("default")
                    .put(new byte[] {1}, new byte[1000])
                    .toCompletableFuture()
                    .join();
        }
    }

    private void meetWithKey() throws IOException {
        Path key = root.resolve("key");
        AnnulusConfig.createClusterKey(key);
        String[] seeds = {HOST + ":" + ports.get(0), HOST + ":" + ports.get(1)};
        try (AnnulusNode one = config(0).withSeeds(seeds).withClusterKey(key).start();
                AnnulusNode two = config(1).withSeeds(seeds).withClusterKey(key).start()) {
            one.awaitMembersUp(2, 60);
            two.awaitMembersUp(2, 60);
        }
    }

    private void link() throws IOException {
        int eastern = freePort();
        try (AnnulusNode east = gateway(0, eastern)) {
            int western = freePort();
            try (AnnulusNode west = gateway(1, western)) {
                east.regions().createCredentials("east", "west", Optional.empty());
                add(east, "east", "west", western);
                add(west, "west", "east", eastern);
                west.regions()
                        .catchUp("east", Duration.ofSeconds(60))
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    private static void add(AnnulusNode node, String own, String other, int port) {
        node.awaitServing(60);
        node.regions()
                .add(own, RegionLink.to(other, List.of(new Endpoint(HOST, port)), Set.of("default")), false)
                .toCompletableFuture()
                .join();
    }

    private AnnulusNode gateway(int number, int port) {
        return config(number).with("gateway.port", Integer.toString(port)).start();
    }

    private AnnulusConfig config(int number) {
        return AnnulusConfig.in(root.resolve("node" + number))
                .withAddress(HOST, ports.get(number))
                .with("credentials.directory", root.toString());
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
