package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.regions.LinkNetwork;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.RegionRequest;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.SimulatedLinks;
import io.annulus.testkit.wiring.Upkeep;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tombstones in linked regions. */
class RegionPurgeTest {
    private static final String KEYSPACE = "carts";
    private static final byte[] KEY = {'a'};
    private static final Duration A_PURGE = Duration.ofSeconds(40);

    private final SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));
    private final SimulatedLinks links = new SimulatedLinks(world, Duration.ofMillis(80));
    private final List<SimulatedAnnulus> east = region("east");
    private final List<SimulatedAnnulus> west = region("west");

    @Test
    void aCutLinkHoldsTombstonesAndSaysSoUntilItIsDetached() {
        link(east, west, RegionLink.Direction.BOTH);
        put(east);
        links.set("east", "west", true);
        delete(east);
        world.runFor(A_PURGE.multipliedBy(2));

        assertEquals(3, holders(east));
        assertTrue(east.stream()
                .anyMatch(node ->
                        node.annulus().orElseThrow().tombstones().problem().contains("region west may still hold")));
        assertTrue(east.get(0).annulus().orElseThrow().diagnose().stream()
                .anyMatch(problem -> problem.kind().equals(Problem.REGIONS)));

        await(east.get(0).regions().orElseThrow().detach("west"));
        world.runFor(A_PURGE);
        assertEquals(0, holders(east));
    }

    @ParameterizedTest
    @EnumSource(
            value = RegionLink.Direction.class,
            names = {"BOTH", "SEND"})
    void bothRegionsPurgeTogether(RegionLink.Direction direction) {
        link(east, west, direction);
        put(east);
        delete(east);
        world.runFor(A_PURGE);
        assertEquals(List.of(0L, 0L), List.of(holders(east), holders(west)));
    }

    @Test
    void theReceiverOfAOneWayLinkPurgesItsOwnKeysButKeepsATombstoneForTheSenders() {
        link(east, west, RegionLink.Direction.SEND);
        put(west);
        delete(west);
        world.runFor(A_PURGE);
        assertEquals(0, holders(west));

        put(east);
        delete(west);
        world.runFor(A_PURGE);
        assertEquals(3, holders(west));
    }

    @Test
    void aChainOfRegionsWaitsForItsFarEnd() {
        List<SimulatedAnnulus> north = region("north");
        link(east, west, RegionLink.Direction.BOTH);
        link(west, north, RegionLink.Direction.BOTH);
        put(west);
        links.set("west", "north", true);
        delete(west);
        world.runFor(A_PURGE);
        assertEquals(3, holders(west));

        links.heal();
        world.runFor(A_PURGE);
        assertEquals(List.of(0L, 0L, 0L), List.of(holders(east), holders(west), holders(north)));
    }

    @Test
    void aValueThatWasStuckInTheNetworkUntilAfterThePurgeIsRefused() {
        List<Runnable> stuck = new ArrayList<>();
        List<SimulatedAnnulus> north = region("north", new Seams() {
            @Override
            public LinkNetwork links(SimulatedNode node, LinkNetwork real) {
                return repeating(real, stuck);
            }
        });
        link(east, north, RegionLink.Direction.BOTH);
        put(east);
        delete(east);
        world.runFor(A_PURGE);
        assertEquals(0, holders(north));

        assertFalse(stuck.isEmpty());
        stuck.forEach(Runnable::run);
        world.runFor(Duration.ofSeconds(1));
        assertEquals(0, holders(north));
    }

    @Test
    void aMemberThatIsDownWithAHintNeitherStopsThePurgeNorBringsTheValueBack() {
        List<SimulatedAnnulus> north = region("north", 5, Seams.NONE);
        link(east, north, RegionLink.Direction.BOTH);
        Replicas replicas = north.get(0)
                .annulus()
                .orElseThrow()
                .ring()
                .ring()
                .orElseThrow()
                .replicas(Token.of(KEY), KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 3));
        SimulatedNode owner = north.stream()
                .skip(1)
                .map(SimulatedAnnulus::node)
                .filter(node -> replicas.takesWrites(node.settings().node()))
                .findFirst()
                .orElseThrow();
        owner.stop();
        world.runFor(Duration.ofSeconds(1));
        put(north);
        SimulatedAnnulus holder = north.stream()
                .filter(node -> node.annulus()
                        .filter(up -> up.status().hints().records() > 0)
                        .isPresent())
                .findFirst()
                .orElseThrow();
        holder.node().stop();
        owner.restart();
        world.runFor(Duration.ofSeconds(3));

        delete(east);
        world.runFor(A_PURGE);
        assertEquals(0, holders(east));

        holder.node().restart();
        world.runFor(Duration.ofSeconds(10));
        assertEquals(1, holder.annulus().orElseThrow().heldHints().records());
        assertEquals(List.of(0L, 0L), List.of(holders(east), holders(north)));
    }

    @Test
    void anArcWithoutAMajorityHoldsUpOnlyItselfAndIsSentAgain() {
        List<SimulatedAnnulus> north = region("north", 5, Seams.NONE);
        link(east, north, RegionLink.Direction.SEND);
        List<SimulatedAnnulus> up = owners(north, KEY);
        List<SimulatedAnnulus> down =
                north.stream().filter(node -> !up.contains(node)).toList();
        byte[] other = IntStream.range(0, 256)
                .mapToObj(i -> new byte[] {(byte) i})
                .filter(key -> owners(north, key).containsAll(down))
                .findFirst()
                .orElseThrow();
        down.forEach(node -> node.node().stop());
        await(east.get(0).keyspace(KEYSPACE).orElseThrow().put(other, other));
        put(east);
        delete(east);
        world.runFor(A_PURGE);

        assertEquals(List.of(0L, 0L), List.of(holders(east), holders(up)));
        LinkStatus status = await(east.get(0).regions().orElseThrow().survey()).get(0);
        assertTrue(status.lagMillis() > 0);
        assertTrue(
                status.problem()
                        .endsWith("waits for "
                                + down.stream().map(SimulatedAnnulus::node).toList()),
                status.problem());

        down.forEach(node -> node.node().restart());
        world.runFor(A_PURGE);
        assertEquals(
                0, await(east.get(0).regions().orElseThrow().survey()).get(0).lagMillis());
        owners(north, other).stream().filter(up::contains).forEach(node -> node.node()
                .stop());
        assertEquals(
                1,
                await(down.get(0).keyspace(KEYSPACE).orElseThrow().get(other))
                        .values()
                        .size());
    }

    private static List<SimulatedAnnulus> owners(List<SimulatedAnnulus> region, byte[] key) {
        Replicas replicas = region.get(0)
                .annulus()
                .orElseThrow()
                .ring()
                .ring()
                .orElseThrow()
                .replicas(Token.of(key), KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 3));
        return region.stream()
                .filter(node -> replicas.takesWrites(node.node().settings().node()))
                .toList();
    }

    /** A gateway that can be given its first shipment again. */
    private LinkNetwork repeating(LinkNetwork real, List<Runnable> stuck) {
        InvocationHandler handler = (proxy, method, arguments) -> method.invoke(
                real,
                !(arguments[0] instanceof LinkNetwork.Server server)
                        ? arguments
                        : new Object[] {
                            new LinkNetwork.Server() {
                                @Override
                                public Links links() {
                                    return server.links();
                                }

                                @Override
                                public LinkNetwork.Session accept(String region) {
                                    LinkNetwork.Session session = server.accept(region);
                                    SimulatedNode gateway = world.nodes().stream()
                                            .filter(node -> node.loop().onLoop())
                                            .findAny()
                                            .orElseThrow();
                                    return (request, reply) -> {
                                        if (request.kind() == RegionRequest.Kind.SHIP && stuck.isEmpty()) {
                                            stuck.add(() -> gateway.run(() -> session.onRequest(request, reply)));
                                        }
                                        session.onRequest(request, reply);
                                    };
                                }
                            }
                        });
        return (LinkNetwork)
                Proxy.newProxyInstance(LinkNetwork.class.getClassLoader(), new Class<?>[] {LinkNetwork.class}, handler);
    }

    private List<SimulatedAnnulus> region(String name) {
        return region(name, Seams.NONE);
    }

    private List<SimulatedAnnulus> region(String name, Seams seams) {
        return region(name, 3, seams);
    }

    private List<SimulatedAnnulus> region(String name, int size, Seams seams) {
        Upkeep upkeep = new Upkeep(RepairConfig.defaults(), new TombstoneConfig(5_000, 8_000, Integer.MAX_VALUE), 0);
        List<SimulatedAnnulus> nodes = world.addRing(name, size, 0).stream()
                .map(node -> new SimulatedAnnulus(
                        node,
                        List.of(KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 3)),
                        links.under(seams),
                        upkeep))
                .toList();
        world.runFor(Duration.ofSeconds(5));
        return nodes;
    }

    private void link(List<SimulatedAnnulus> one, List<SimulatedAnnulus> other, RegionLink.Direction direction) {
        add(one, other, direction);
        add(other, one, direction.opposite());
        world.runFor(Duration.ofSeconds(5));
    }

    private void add(List<SimulatedAnnulus> own, List<SimulatedAnnulus> other, RegionLink.Direction direction) {
        await(own.get(0)
                .regions()
                .orElseThrow()
                .add(
                        nameOf(own),
                        RegionLink.to(
                                        nameOf(other),
                                        other.stream()
                                                .limit(other.size() > 3 ? 2 : 1)
                                                .map(node -> SimulatedLinks.gatewayOf(node.node()))
                                                .toList(),
                                        Set.of(KEYSPACE))
                                .with(direction),
                        false));
    }

    private static String nameOf(List<SimulatedAnnulus> region) {
        return region.get(0).node().toString().replace("1", "");
    }

    private void put(List<SimulatedAnnulus> region) {
        await(region.get(0).keyspace(KEYSPACE).orElseThrow().put(KEY, KEY));
        world.runFor(Duration.ofSeconds(2));
    }

    private void delete(List<SimulatedAnnulus> region) {
        await(region.get(0).keyspace(KEYSPACE).orElseThrow().delete(KEY, WriteOptions.overwriting()));
    }

    /** The nodes that have a record of the key. */
    private static long holders(List<SimulatedAnnulus> region) {
        return region.stream()
                .filter(node -> {
                    CompletableFuture<List<Entry>> found = new CompletableFuture<>();
                    node.node().run(() -> node.node()
                            .storage()
                            .integrity()
                            .remains(
                                    KEYSPACE,
                                    Token.of(KEY),
                                    Token.of(KEY),
                                    Optional.empty(),
                                    1,
                                    Completion.of(found::complete, found::completeExceptionally)));
                    node.node().world().runUntil(found::isDone, Duration.ofSeconds(1));
                    return !found.getNow(null).isEmpty();
                })
                .count();
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertTrue(world.runUntil(future::isDone, Duration.ofSeconds(30)));
        return future.join();
    }
}
