package io.annulus.itests.simulation;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.TombstoneStatus;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.api.storage.Durability;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.Fault;
import io.annulus.simulator.FaultPlan;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.history.Mode;
import io.annulus.simulator.workload.WorkloadPlan;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.SimulatedLinks;
import io.annulus.testkit.wiring.Upkeep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Two or three linked regions of whole nodes, and the faults that the seed chooses for them. Used on the thread of the world. */
final class RegionWorld {
    static final String CAUSAL = WorkloadPlan.keyspaceOf("s-");
    static final String LATEST = "latest";

    /** A request takes 5 s at most, and a ticket is valid for a third of the quiet time. */
    private static final TombstoneConfig TOMBSTONES = new TombstoneConfig(2_000, 8_000, Integer.MAX_VALUE);

    /** A former owner hands over no record for which a tombstone could have been purged. So short a limit for directories would outdate every spare. */
    static final Seams HANDOVER_AGE = new Seams() {
        @Override
        public TombstoneStatus tombstones(SimulatedNode node, TombstoneStatus real) {
            return new TombstoneStatus(real.forgotten(), real.waiting(), real.problem(), real.outdated(), 9_000);
        }
    };

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MOST_CUT_MILLIS = 20_000;

    /** One ring. */
    record Region(String name, RunConfig config, Cluster cluster) {}

    final SimulatedWorld world;
    final SimulatedRandom random;
    final List<Region> regions = new ArrayList<>();
    final FaultPlan faults;

    private final SimulatedLinks links;
    private boolean isQuiet;

    RegionWorld(long seed, Seams seams) {
        world = new SimulatedWorld(seed);
        random = world.random().fork("regions");
        links = new SimulatedLinks(world, Duration.ofMillis(random.between(10, 200)));
        // The simulated network knows no cluster names, so a node that took an address of another ring would mix the
        // two.
        faults = List.of(
                        FaultPlan.network(),
                        FaultPlan.process(2),
                        FaultPlan.process(3),
                        FaultPlan.harmless(2).without(Fault.ADDRESS_CHANGED))
                .get(random.nextInt(4))
                .every(Duration.ofMillis(random.between(400, 2_000)));
        int size = random.nextInt(4);
        for (String name : List.of("east", "west", "north").subList(0, random.nextInt(3) == 0 ? 3 : 2)) {
            regions.add(start(name, List.of(1, 3, 4, 2, 5, 3).get(size++), links.under(seams)));
        }
        require(() -> regions.stream().allMatch(region -> region.cluster().isWhole()), () -> "No rings were formed.");
    }

    /** Adds both sides of every link. */
    void link() {
        for (Region region : regions) {
            for (Region other : regions) {
                if (other != region) {
                    List<Endpoint> gateways = other.cluster().nodes().stream()
                            .limit(2)
                            .map(node -> SimulatedLinks.gatewayOf(node.node()))
                            .toList();
                    await(region.cluster()
                                    .anyOwner()
                                    .regions()
                                    .orElseThrow()
                                    .add(
                                            region.name(),
                                            RegionLink.to(other.name(), gateways, Set.of(CAUSAL, LATEST)),
                                            false))
                            .orElseThrow();
                }
            }
        }
    }

    /** Runs for some time with cuts and faults, and at first with ring changes. Returns when the rings are at rest. */
    void runFaults(Duration duration) {
        RandomFaults strikes = new RandomFaults(world, world.nodes(), faults, incident -> {});
        List<Reshaping> changes = regions.stream()
                .filter(region -> region.config().ring() == RingLife.CHANGING)
                .map(region ->
                        new Reshaping(world, region.cluster(), region.config().workload(), false))
                .toList();
        cutLater();
        Duration changing = Duration.ofMillis(random.between(1_000, duration.toMillis() / 2));
        world.runFor(changing);
        changes.forEach(Reshaping::end);
        world.runFor(duration.minus(changing));
        strikes.end();
        isQuiet = true;
        links.heal();
        regions.forEach(region -> region.cluster().restartUnserving());
        regions.stream()
                .filter(region ->
                        region.config().nodes() == 1 && faults.faults().contains(Fault.CLOCK_JUMP))
                .forEach(RegionWorld::restart);
        changes.forEach(Reshaping::letGoOn);
        require(
                () -> changes.stream().allMatch(Reshaping::isOver)
                        && regions.stream().allMatch(region -> region.cluster().isWhole()),
                () -> "The rings did not come to rest:"
                        + changes.stream().map(Reshaping::told).toList()
                        + regions.stream()
                                .filter(region -> !region.cluster().isWhole())
                                .map(region -> region.cluster().beliefs())
                                .toList());
    }

    boolean isQuiet() {
        return isQuiet;
    }

    /** Waits until every node says that it has sent everything. Returns the links that do not. */
    List<LinkStatus> awaitInSync() {
        world.runFor(Duration.ofSeconds(1));
        poll(() -> behind().isEmpty());
        return behind();
    }

    /** Restarts all nodes if links stay refused after jumps of the clocks, and returns whether it did. */
    boolean correctClocks(List<LinkStatus> behind) {
        if (!faults.faults().contains(Fault.CLOCK_JUMP)
                || behind.stream().noneMatch(link -> link.problem().contains("clocks"))) {
            return false;
        }
        regions.forEach(RegionWorld::restart);
        require(() -> regions.stream().allMatch(region -> region.cluster().isWhole()), () -> "No ring came back.");
        return true;
    }

    /** Has every link compare all data, which brings back whatever a region has kept by mistake. */
    void syncAll() {
        for (Region region : regions) {
            Regions service = region.cluster().anyOwner().regions().orElseThrow();
            service.links().forEach(link -> await(service.sync(link.link().region())));
        }
    }

    long purged() {
        return regions.stream()
                .flatMap(region -> region.cluster().running().stream())
                .mapToLong(node -> node.annulus().orElseThrow().tombstones().forgotten())
                .sum();
    }

    /** The result, or empty after a failure. */
    <T> Optional<T> await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.exceptionally(failure -> null).toCompletableFuture();
        world.runUntil(future::isDone, LIMIT);
        return Optional.ofNullable(future.getNow(null));
    }

    private Region start(String name, int nodes, Seams seams) {
        int copies = nodes == 5 && random.nextInt(2) == 0 ? 5 : Math.min(3, nodes);
        WorkloadPlan plan = new WorkloadPlan(
                EnumSet.of(Mode.SIBLINGS),
                copies,
                copies / 2 + 1,
                copies / 2 + 1,
                1,
                1,
                64,
                Duration.ofMillis(1),
                Durability.SYNCED,
                false);
        RunConfig config = new RunConfig(
                world.seed(),
                nodes,
                plan,
                Duration.ZERO,
                faults,
                random.nextInt(20) == 0 ? StoreKind.LSM : StoreKind.MAP,
                random.nextInt(5) == 0 ? RingLife.CHANGING : RingLife.STILL,
                Duration.ZERO,
                seams);
        Configuration keys = KeyspaceValues.withKeyspaces(
                        Configuration.EMPTY,
                        List.of(
                                KeyspaceSettings.of(CAUSAL, KeyspaceMode.CAUSAL, copies),
                                KeyspaceSettings.of(LATEST, KeyspaceMode.LAST_WRITE_WINS, copies)))
                .with("max.feed.bytes", random.nextInt(3) == 0 ? "1024" : "1GB")
                .with("sync.seconds", random.nextInt(8) == 0 ? "15" : "0");
        return new Region(
                name,
                config,
                new Cluster(world, config, keys, new Upkeep(RepairConfig.defaults(), TOMBSTONES, 0), name));
    }

    /** A node follows a corrected clock only if others confirm it, or after a restart. */
    private static void restart(Region region) {
        for (SimulatedAnnulus node : region.cluster().running()) {
            node.node().stop();
            node.node().restart();
        }
    }

    /** A cut may work in one direction only, and may last for longer than the backlog or a purge. */
    private void cutLater() {
        world.after(Duration.ofMillis(random.between(0, 8_000)), () -> {
            int one = random.nextInt(regions.size());
            String from = regions.get(one).name();
            String to = regions.get((one + 1 + random.nextInt(regions.size() - 1)) % regions.size())
                    .name();
            links.set(from, to, !isQuiet);
            links.set(to, from, !isQuiet && random.nextInt(4) > 0);
            world.after(
                    Duration.ofMillis(random.between(100, random.nextInt(2) == 0 ? 2_000 : MOST_CUT_MILLIS)), () -> {
                        links.heal();
                        if (!isQuiet) {
                            cutLater();
                        }
                    });
        });
    }

    private List<LinkStatus> behind() {
        return regions.stream()
                .flatMap(region -> region.cluster().running().stream())
                .flatMap(node -> node.regions().orElseThrow().links().stream())
                .filter(link -> link.state() != LinkStatus.State.UP || link.lagBytes() > 0)
                .toList();
    }

    private void require(BooleanSupplier condition, Supplier<String> otherwise) {
        if (!poll(condition)) {
            throw new IllegalStateException(otherwise.get());
        }
    }

    private boolean poll(BooleanSupplier condition) {
        for (long end = world.nanos() + LIMIT.toNanos(); !condition.getAsBoolean() && world.nanos() < end; ) {
            world.runFor(Duration.ofMillis(250));
        }
        return condition.getAsBoolean();
    }
}
