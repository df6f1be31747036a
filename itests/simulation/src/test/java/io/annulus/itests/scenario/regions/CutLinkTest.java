package io.annulus.itests.scenario.regions;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.cluster.Endpoint;
import io.annulus.regions.LinkNetwork;
import io.annulus.rig.sim.SimulatedRegion;
import io.annulus.rig.sim.SimulatedRegions;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.region.RegionRequest;
import io.annulus.testkit.wiring.Seams;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A cut link fails no local write, nor does its catching up on nodes that have little CPU to spare. */
final class CutLinkTest {

    /** A node's event loop sends 4 MB a second over a link. */
    private static final long NANOS_PER_BYTE = 250;

    private static final int LARGE_VALUES = 1_200;

    private final SimulatedRegions regions = new SimulatedRegions(1, Duration.ofMillis(80));
    private final Map<String, Integer> failures = new TreeMap<>();
    private final List<CompletableFuture<?>> writes = new ArrayList<>();

    @Test
    void theBacklogYieldsToLocalWrites() {
        SimulatedRegion east = region("east");
        SimulatedRegion west = region("west");
        regions.link(west, east);
        Keyspace keyspace = east.keyspace(1);

        regions.links.set("east", "west", true);
        east.node(3).kill();
        for (int i = 0; i < LARGE_VALUES; i++) {
            write(keyspace, "large" + i, 32 << 10);
            regions.world.runFor(Duration.ofMillis(12));
        }
        regions.links.heal();
        for (int i = 0; i < 5_000; i++) {
            write(keyspace, "small" + i, 10);
            regions.world.runFor(Duration.ofMillis(2));
        }
        east.await(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)));

        assertEquals(Map.of(), failures);
        regions.seconds(10);
        assertEquals(0, east.status(west).lagBytes());
    }

    private void write(Keyspace keyspace, String key, int bytes) {
        writes.add(keyspace.put(bytes(key), new byte[bytes])
                .handle((result, failure) ->
                        failure == null ? 0 : failures.merge(failure.getClass().getSimpleName(), 1, Integer::sum))
                .toCompletableFuture());
    }

    private SimulatedRegion region(String name) {
        Seams costly = new Seams() {
            @Override
            public LinkNetwork links(SimulatedNode node, LinkNetwork real) {
                return new CostlyNetwork(node, real);
            }
        };
        return regions.region(
                name,
                SimulatedRing.of(3)
                        .mode(KeyspaceMode.LAST_WRITE_WINS)
                        .seams(costly)
                        .dotsReserved(1 << 16)
                        .limit(Duration.ofMinutes(1)));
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
