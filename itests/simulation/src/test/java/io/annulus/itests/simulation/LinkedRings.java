package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.regions.LinkNetwork;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.SimulatedLinks;
import io.annulus.testkit.wiring.Upkeep;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Simulated regions with one linked keyspace, and what an operator does to them. Tombstones are purged within a minute. */
final class LinkedRings {
    static final String KEYSPACE = "carts";
    static final Duration KEEP = Duration.ofSeconds(20);

    final SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));
    final SimulatedLinks links = new SimulatedLinks(world, Duration.ofMillis(80));

    /** The highest feature level that nodes announce from their next start on. */
    int featureLevel = FeatureLevel.highest();

    /** The nodes that greet as the second release does, from their next start on. */
    final Set<SimulatedNode> secondRelease = new HashSet<>();

    private final Map<SimulatedNode, RingService> ringServices = new HashMap<>();

    private final Seams seams = links.under(new Seams() {
        @Override
        public LinkNetwork links(SimulatedNode node, LinkNetwork real) {
            return secondRelease.contains(node) ? new SecondReleaseGateway(real) : real;
        }

        @Override
        public RingService rings(SimulatedNode node, RingService real) {
            ringServices.put(node, real);
            return real;
        }

        @Override
        public int featureLevel(SimulatedNode node, int real) {
            return featureLevel;
        }
    });

    /** One region. Operations go through its first node. */
    final class Region {
        final String name;
        final List<SimulatedAnnulus> nodes;
        final KeyspaceSettings settings;

        private Region(String name, int founders, int spares, KeyspaceSettings settings) {
            Upkeep upkeep = new Upkeep(
                    RepairConfig.defaults(), new TombstoneConfig(KEEP.toMillis(), 6_000, Integer.MAX_VALUE), 0);
            List<KeyspaceSettings> keyspaces =
                    List.of(settings, KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, settings.copies()));
            this.name = name;
            this.settings = settings;
            this.nodes = world.addRing(name, founders, spares).stream()
                    .map(node -> new SimulatedAnnulus(node, keyspaces, seams, upkeep))
                    .toList();
        }

        Regions service() {
            return nodes.get(0).regions().orElseThrow();
        }

        Annulus annulus() {
            return nodes.get(0).annulus().orElseThrow();
        }

        Keyspace keyspace() {
            return nodes.get(0).keyspace(KEYSPACE).orElseThrow();
        }

        Ring ring() {
            return annulus().ring().ring().orElseThrow();
        }

        SimulatedNode node(int index) {
            return nodes.get(index).node();
        }

        NodeId id(int index) {
            return node(index).settings().node();
        }

        RegionLink linkTo(Region other) {
            return RegionLink.to(other.name, List.of(SimulatedLinks.gatewayOf(other.node(0))), Set.of(KEYSPACE));
        }

        void add(RegionLink link) {
            await(service().add(name, link, false));
        }

        void accept(RegionLink link) {
            await(service().add(name, link, true));
        }

        void detach(Region other) {
            await(service().detach(other.name));
        }

        void catchUp(Region other) {
            await(service().catchUp(other.name, Duration.ofSeconds(50)));
        }

        /** Why it does not catch up. */
        String failToCatchUp(Region other) {
            return failure(service().catchUp(other.name, Duration.ofSeconds(12)));
        }

        LinkStatus status(Region other) {
            return await(service().survey()).stream()
                    .filter(status -> status.link().region().equals(other.name))
                    .findAny()
                    .orElseThrow();
        }

        WriteResult put(String key, String value) {
            return await(keyspace().put(bytes(key), bytes(value)));
        }

        void delete(String key) {
            await(keyspace().delete(bytes(key), WriteOptions.overwriting()));
        }

        /** Deletes a key, and waits until no node has its tombstone. */
        void purge(String key) {
            delete(key);
            until(() -> hasPurged(key));
        }

        boolean hasPurged(String key) {
            return nodes.stream()
                    .allMatch(
                            node -> node.node().disk().synced(KEYSPACE, Token.of(bytes(key)), bytes(key)).length == 0);
        }

        Set<String> get(String key) {
            return await(keyspace().get(bytes(key))).values().stream()
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .collect(Collectors.toSet());
        }

        /** A key whose owners satisfy a condition. */
        String key(Predicate<ReplicaSet> owners) {
            return IntStream.range(0, 10_000)
                    .mapToObj(i -> "k" + i)
                    .filter(key -> owners.test(
                            ring().replicas(Token.of(bytes(key)), settings).read()))
                    .findFirst()
                    .orElseThrow();
        }

        void agree(String key, String value) {
            CompletableFuture<Ring> vote = new CompletableFuture<>();
            Completion<Ring> done = Completion.of(vote::complete, vote::completeExceptionally);
            RingService service = ringServices.get(node(0));
            node(0).run(() -> service.agree(ring -> ring.agreed().with(key, value), done));
            await(vote);
        }

        void commit(RingChange change) {
            await(nodes.get(0).topology().orElseThrow().add(change));
            await(nodes.get(0).topology().orElseThrow().commit(true));
        }

        void join(int spare) {
            SimulatedNode node = node(spare);
            long settled = ring().settledEpoch();
            commit(new RingChange.Join(new RingMember(
                    id(spare),
                    node.settings().endpoint(),
                    node.storage().identity().storeId(),
                    node.settings().rack(),
                    100)));
            until(() -> ring().settledEpoch() > settled);
        }

        void upgrade() {
            featureLevel = FeatureLevel.highest();
            for (SimulatedAnnulus node : nodes) {
                node.node().stop();
                node.node().restart();
            }
            seconds(5);
            await(nodes.get(0).topology().orElseThrow().commitUpgrade());
        }

        void backUp() {
            nodes.forEach(node -> node.node().store().backUp());
        }

        /** @param isDeclared whether it is a restore of all nodes, or a rollback of the volumes that leaves no trace */
        void restore(boolean isDeclared) {
            nodes.forEach(node -> node.node().crash());
            for (SimulatedAnnulus node : nodes) {
                node.node().store().rollBack();
                if (isDeclared) {
                    node.node().store().declareLatest();
                }
                node.node().restart();
            }
            until(() -> nodes.get(0).regions().isPresent()
                    && !service().links().isEmpty()
                    && annulus().status().membersUp() == nodes.size());
        }
    }

    Region region(String name, int nodes) {
        return region(name, nodes, 0, KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, Math.min(3, nodes)));
    }

    Region region(String name, int founders, int spares, KeyspaceSettings settings) {
        Region region = new Region(name, founders, spares, settings);
        seconds(5);
        return region;
    }

    void link(Region one, Region other, RegionLink.Direction direction) {
        one.add(one.linkTo(other).with(direction));
        other.add(other.linkTo(one).with(direction.opposite()));
        seconds(4);
    }

    void link(Region one, Region other) {
        link(one, other, RegionLink.Direction.BOTH);
    }

    void cut(Region one, Region other) {
        links.set(one.name, other.name, true);
        links.set(other.name, one.name, true);
    }

    void seconds(long seconds) {
        world.runFor(Duration.ofSeconds(seconds));
    }

    void until(BooleanSupplier condition) {
        for (int step = 0; step < 3_000 && !condition.getAsBoolean(); step++) {
            world.runFor(Duration.ofMillis(50));
        }
        assertTrue(condition.getAsBoolean());
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertTrue(world.runUntil(future::isDone, Duration.ofSeconds(60)));
        return future.join();
    }

    String failure(CompletionStage<?> stage) {
        return assertThrows(CompletionException.class, () -> await(stage)).getMessage();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static void assertHas(String message, String text) {
        assertTrue(message.contains(text), message);
    }
}
