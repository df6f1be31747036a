package io.annulus.testkit;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Several {@link TestCluster}s on one virtual time, 80 ms apart, and the links between them. Closing it or one of the clusters ends all. Any thread.
 *
 * <pre>{@code
 * try (TestRegions regions = new TestRegions(seed)) {
 *     TestCluster east = regions.add("east", 3, List.of(carts));
 *     TestCluster west = regions.add("west", 5, List.of(carts));
 *     regions.link("east", "west", "carts");
 *     regions.cut("east", "west");
 * }
 * }</pre>
 */
public final class TestRegions implements AutoCloseable {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);
    private static final Duration MOST_WAIT = Duration.ofMinutes(2);

    /** Long enough for every node to learn of a change and to publish its state. */
    private static final Duration SETTLE = Duration.ofSeconds(2);

    private final DrivenWorld driven;
    private final SimulatedLinks links;
    private final Map<String, TestCluster> regions = new ConcurrentSkipListMap<>();

    public TestRegions(long seed) {
        SimulatedWorld world = new SimulatedWorld(seed);
        this.links = new SimulatedLinks(world, ROUND_TRIP);
        this.driven = new DrivenWorld(world);
    }

    /** Starts a region without links. */
    public TestCluster add(String name, int nodes, List<KeyspaceSettings> keyspaces) {
        return add(name, nodes, keyspaces, NodeSetup.defaults());
    }

    /** Starts a region with other settings, merge functions or listeners. */
    public TestCluster add(String name, int nodes, List<KeyspaceSettings> keyspaces, NodeSetup setup) {
        RegionLink.checkName(name);
        if (regions.containsKey(name)) {
            throw new IllegalArgumentException("Region " + name + " exists already. Choose another name.");
        }
        TestCluster cluster = new TestCluster(driven, name + "-", nodes, setup.wiring(keyspaces), links);
        regions.put(name, cluster);
        cluster.awaitAllUp();
        return cluster;
    }

    /** Links keyspaces of two regions in both directions, and waits until they are in sync. */
    public void link(String one, String other, String... keyspaces) {
        driven.resultOf(service(one).add(one, linkTo(other, keyspaces), false));
        driven.resultOf(service(other).add(other, linkTo(one, keyspaces), false));
        awaitInSync();
    }

    /** A link to a region, for {@link Regions#add}. */
    public RegionLink linkTo(String region, String... keyspaces) {
        return RegionLink.to(
                region,
                cluster(region).nodes().all().stream()
                        .map(node -> SimulatedLinks.gatewayOf(node.node()))
                        .toList(),
                Set.of(keyspaces));
    }

    /** The service of a region's first running node. */
    public Regions service(String region) {
        return new DrivenRegions(driven, cluster(region));
    }

    /** Cuts the network between two regions. */
    public void cut(String one, String other) {
        List.of(one, other).forEach(this::cluster);
        driven.inside(world -> {
            links.set(one, other, true);
            links.set(other, one, true);
        });
    }

    /** Ends all cuts between regions. */
    public void heal() {
        driven.inside(world -> links.heal());
    }

    /** Lets time pass until every link of every running node is up and has sent everything. */
    public void awaitInSync() {
        driven.drive(() -> false, SETTLE);
        if (!driven.drive(() -> behind().isEmpty(), MOST_WAIT)) {
            throw new IllegalStateException("The regions did not get in sync; if a link is cut, call heal() first: "
                    + driven.ask(world -> behind()));
        }
    }

    @Override
    public void close() {
        driven.close();
    }

    private List<LinkStatus> behind() {
        return regions.values().stream()
                .flatMap(cluster -> cluster.nodes().all().stream())
                .flatMap(node -> node.regions().stream())
                .flatMap(service -> service.links().stream())
                .filter(link -> link.state() != LinkStatus.State.UP || link.lagBytes() > 0)
                .toList();
    }

    private TestCluster cluster(String region) {
        return Optional.ofNullable(regions.get(region))
                .orElseThrow(() -> new IllegalArgumentException(
                        "Region " + region + " is not one of " + regions.keySet() + ". Add it first."));
    }
}
