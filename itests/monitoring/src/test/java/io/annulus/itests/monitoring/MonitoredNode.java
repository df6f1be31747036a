package io.annulus.itests.monitoring;

import com.sun.net.httpserver.HttpServer;
import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.Singleton;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.RegionLink;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.embedded.NodeMonitor;
import io.annulus.watch.Events;
import io.annulus.watch.Sight;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** An application with an embedded node. It serves the metrics, prints the events, and obeys commands until its input ends. */
final class MonitoredNode {
    static final String HOST = "127.0.0.1";

    private final AnnulusNode node;
    private final Events events = new Events();

    private MonitoredNode(AnnulusNode node) {
        this.node = node;
    }

    /** @param arguments the test's directory, the region, the port for UDP and HTTP, the gateway port, and the seeds */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        String region = arguments[1];
        int port = Integer.parseInt(arguments[2]);
        AnnulusConfig config = AnnulusConfig.in(directory.resolve("data" + port))
                .withName(region + port)
                .withAddress(HOST, port)
                .withSeeds(arguments[4].split(","))
                .with("gateway.port", arguments[3])
                .with("credentials.directory", directory.resolve("keys").toString())
                .with("annulus.keyspace-locks", "mode", "linearizable");
        if (region.equals("east")) {
            config = config.with(
                            "annulus.backup",
                            "path",
                            Files.createDirectories(directory.resolve("backups"))
                                    .toString())
                    .with("annulus.backup", "every", "15")
                    .with("annulus.backup", "max.age", "60")
                    .with("annulus.backup", "slices", "2");
        }
        try (AnnulusNode node = Annulus.start(config)) {
            MonitoredNode application = new MonitoredNode(node);
            application.serve(port);
            node.awaitServing(120);
            node.awaitMembersUp(3, 120);
            System.out.println("serving");
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                application.obey(line.split(" "));
                System.out.println("done " + line);
            }
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private void serve(int port) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(HOST, port), 0);
        http.createContext("/annulus/metrics", exchange -> {
            try (exchange) {
                byte[] text = node.monitor().metrics().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", NodeMonitor.CONTENT_TYPE);
                exchange.sendResponseHeaders(200, text.length);
                exchange.getResponseBody().write(text);
            }
        });
        http.start();
    }

    private void obey(String[] words) throws IOException {
        switch (words[0]) {
            case "credentials" -> node.regions().createCredentials("east", "west", Optional.empty());
            case "link" ->
                node.regions()
                        .add(
                                words[1],
                                RegionLink.to(
                                        words[2],
                                        List.of(new Endpoint(HOST, Integer.parseInt(words[3]))),
                                        Set.of("default")),
                                false)
                        .toCompletableFuture()
                        .join();
            case "work" ->
                Executors.newSingleThreadScheduledExecutor()
                        .scheduleWithFixedDelay(this::work, 0, 100, TimeUnit.MILLISECONDS);
            case "singleton" ->
                node.keyspace("locks")
                        .leases()
                        .run(words[1], "test", Duration.ofSeconds(10), new Task(words[1].equals("broken")));
            default -> throw new IllegalArgumentException("Unknown command " + words[0]);
        }
    }

    /** The read fails while an owner is down, which the test finds in the metrics. */
    private void work() {
        byte[] key = Long.toString(System.nanoTime()).getBytes(StandardCharsets.UTF_8);
        Keyspace keyspace = node.keyspace("default");
        keyspace.put(key, key).thenCompose(written -> keyspace.get(key, ReadOptions.all()));
        events.look(Sight.of(
                        Optional.of(node.annulus()), Optional.empty(), Optional.empty(), System.currentTimeMillis()))
                .forEach(event ->
                        System.out.println(event.topic() + " " + event.details().get("kind") + " " + event.message()));
    }

    private record Task(boolean isBroken) implements Singleton {
        @Override
        public void start(long token) {
            if (isBroken) {
                throw new IllegalStateException("no database");
            }
        }

        @Override
        public void stop() {}
    }
}
