package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.RegionLink;
import io.annulus.regions.LinkNetwork;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.region.RegionRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A cut link fails no local write, nor does its catching up on nodes that have little CPU to spare. */
final class CutLinkTest {

    /** A node's event loop sends 4 MB a second over a link. */
    private static final long NANOS_PER_BYTE = 250;

    private static final int LARGE_VALUES = 1_200;

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final SimulatedLinks links = new SimulatedLinks(world, Duration.ofMillis(80));
    private final Map<String, Integer> failures = new TreeMap<>();
    private final List<CompletableFuture<?>> writes = new ArrayList<>();

    @Test
    void theBacklogYieldsToLocalWrites() {
        List<SimulatedAnnulus> east = ring("east");
        List<SimulatedAnnulus> west = ring("west");
        world.runFor(Duration.ofSeconds(5));
        link("west", west, "east", east);
        link("east", east, "west", west);
        world.runFor(Duration.ofSeconds(5));
        Keyspace keyspace = east.get(0).keyspace("ks").orElseThrow();

        links.set("east", "west", true);
        east.get(2).node().kill();
        for (int i = 0; i < LARGE_VALUES; i++) {
            write(keyspace, "large" + i, 32 << 10);
            world.runFor(Duration.ofMillis(12));
        }
        links.heal();
        for (int i = 0; i < 5_000; i++) {
            write(keyspace, "small" + i, 10);
            world.runFor(Duration.ofMillis(2));
        }
        await(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)));

        assertEquals(Map.of(), failures);
        world.runFor(Duration.ofSeconds(10));
        assertEquals(
                0, await(east.get(0).regions().orElseThrow().survey()).get(0).lagBytes());
    }

    private void write(Keyspace keyspace, String key, int bytes) {
        writes.add(keyspace.put(key.getBytes(UTF_8), new byte[bytes])
                .handle((result, failure) ->
                        failure == null ? 0 : failures.merge(failure.getClass().getSimpleName(), 1, Integer::sum))
                .toCompletableFuture());
    }

    private List<SimulatedAnnulus> ring(String name) {
        Seams seams = new Seams() {
            @Override
            public LinkNetwork links(SimulatedNode node, LinkNetwork real) {
                return new CostlyNetwork(node, links.links(node, real));
            }

            @Override
            public int dotsReserved() {
                return 1 << 16;
            }
        };
        return world.addRing(name, 3, 0).stream()
                .map(node -> new SimulatedAnnulus(
                        node, List.of(KeyspaceSettings.of("ks", KeyspaceMode.LAST_WRITE_WINS, 3)), seams))
                .toList();
    }

    private void link(String own, List<SimulatedAnnulus> here, String other, List<SimulatedAnnulus> there) {
        List<Endpoint> gateways = List.of(SimulatedLinks.gatewayOf(there.get(0).node()));
        await(here.get(0).regions().orElseThrow().add(own, RegionLink.to(other, gateways, Set.of("ks")), false));
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertTrue(world.runUntil(future::isDone, Duration.ofSeconds(60)));
        return future.join();
    }

    /** Keeps the node's loop busy for the time that it takes to send each request. */
    private static final class CostlyNetwork implements LinkNetwork {

        private final SimulatedNode node;
        private final LinkNetwork real;
        private long freeNanos;

        CostlyNetwork(SimulatedNode node, LinkNetwork real) {
            this.node = node;
            this.real = real;
        }

        @Override
        public void serve(Server server) {
            real.serve(server);
        }

        @Override
        public Connection open(String ownName, String region, Endpoint gateway, Client client) {
            Connection connection = real.open(ownName, region, gateway, client);
            return new Connection() {
                @Override
                public void send(RegionRequest request) {
                    long now = node.world().nanos();
                    freeNanos = Math.max(freeNanos, now) + request.bytes() * NANOS_PER_BYTE;
                    node.pause(Duration.ofNanos(freeNanos - now));
                    connection.send(request);
                }

                @Override
                public void close() {
                    connection.close();
                }
            };
        }

        @Override
        public List<Path> createCredentials(String one, String other, Optional<Path> directory) throws IOException {
            return real.createCredentials(one, other, directory);
        }
    }
}
