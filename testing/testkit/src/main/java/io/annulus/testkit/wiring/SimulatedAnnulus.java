package io.annulus.testkit.wiring;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.Topology;
import io.annulus.membership.GossipConfig;
import io.annulus.membership.GossipMembership;
import io.annulus.regions.RegionsConfig;
import io.annulus.regions.node.RegionNode;
import io.annulus.regions.node.RegionsEnvironment;
import io.annulus.repair.Repair;
import io.annulus.repair.RepairEnvironment;
import io.annulus.replication.Environment;
import io.annulus.replication.Replication;
import io.annulus.ring.NodeRing;
import io.annulus.ring.RingConfig;
import io.annulus.runtime.RuntimeConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.repair.Repairs;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.keys.ClientKeys;
import io.annulus.support.config.keys.MembershipKeys;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.RegionsKeys;
import io.annulus.support.config.keys.RingKeys;
import io.annulus.versioning.DotSource;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The whole store on one simulated node, wired anew in each of its lives. */
public final class SimulatedAnnulus {

    /** As long as an embedded node drains. */
    private static final int DRAIN_MILLIS = 5_000;

    private final SimulatedNode node;
    private Wiring wiring;
    private final Seams seams;
    private Upkeep upkeep;
    private Optional<Replication> replication = Optional.empty();
    private Optional<Topology> topology = Optional.empty();
    private DirectoryCheck directory = DirectoryCheck.NONE;
    private Optional<Repair> repairs = Optional.empty();
    private Optional<RegionNode> regions = Optional.empty();
    private Optional<Throwable> startFailure = Optional.empty();

    /** Wires a node that runs, and again whenever it starts; it keeps its data as is usual. */
    public SimulatedAnnulus(SimulatedNode node, List<KeyspaceSettings> keyspaces, Seams seams) {
        this(node, keyspaces, seams, Upkeep.USUAL);
    }

    /** Wires a node that runs, and again whenever it starts. */
    public SimulatedAnnulus(SimulatedNode node, List<KeyspaceSettings> keyspaces, Seams seams, Upkeep upkeep) {
        this(node, wiringOf(keyspaces), seams, upkeep);
    }

    /** Wires a node that runs, and again whenever it starts. */
    public SimulatedAnnulus(SimulatedNode node, Wiring wiring, Seams seams) {
        this(node, wiring, seams, wiring.upkeep());
    }

    /** The same with other upkeep than the wiring implies. */
    public SimulatedAnnulus(SimulatedNode node, Wiring wiring, Seams seams, Upkeep upkeep) {
        this.node = Objects.requireNonNull(node, "node");
        this.wiring = wiring;
        this.seams = Objects.requireNonNull(seams, "seams");
        this.upkeep = Objects.requireNonNull(upkeep, "upkeep");
        node.program(this::wire);
    }

    /** Replaces the node's configuration from its next start on, as an operator does who edits its files. */
    public void configure(Wiring nextWiring, Upkeep nextUpkeep) {
        wiring = Objects.requireNonNull(nextWiring, "nextWiring");
        upkeep = Objects.requireNonNull(nextUpkeep, "nextUpkeep");
    }

    /** The same for a node that is configured with nothing but keyspaces. */
    public void configure(List<KeyspaceSettings> keyspaces, Upkeep nextUpkeep) {
        configure(wiringOf(keyspaces), nextUpkeep);
    }

    private static Wiring wiringOf(List<KeyspaceSettings> keyspaces) {
        return new Wiring(KeyspaceValues.withKeyspaces(Configuration.EMPTY, keyspaces), List.of(), List.of());
    }

    private void wire(SimulatedNode self) {
        Wiring files = wiring;
        Upkeep care = upkeep;
        replication = Optional.empty();
        repairs = Optional.empty();
        regions = Optional.empty();
        startFailure = Optional.empty();
        Configuration keys = files.configuration();
        NodeRuntime runtime =
                seams.runtime(self, HybridClockRuntime.of(self, RuntimeConfig.of(keys.values(NodeKeys.FILE))));
        self.store().expireBy(runtime.clock());
        Messenger messenger = seams.messenger(self, self.messenger());
        StorageEngine storage = seams.storage(self, self.storage());
        GossipMembership membership = new GossipMembership(
                GossipConfig.of(keys.values(MembershipKeys.FILE)),
                self.settings(),
                storage.identity(),
                runtime,
                messenger);
        RingConfig ringFile = RingConfig.of(keys.values(RingKeys.FILE));
        NodeRing rings = new NodeRing(
                self.settings(),
                runtime,
                messenger,
                membership,
                storage,
                new RingConfig(
                        ringFile.requestIntervalMillis(),
                        care.readmitSeconds(),
                        seams.featureLevel(self, FeatureLevel.highest()),
                        ringFile.joinAfterSeconds(),
                        ringFile.joinsOnlyAsSeed(),
                        ringFile.disposable()));
        rings.start();
        if (ringFile.disposable().isOn()) {
            self.handOverWith(rings::handOver, Duration.ofSeconds(rings.handOverSeconds()));
        }
        self.beforeStop(() -> {
            regions.ifPresent(RegionNode::close);
            repairs.ifPresent(Repair::close);
            replication.ifPresent(Replication::close);
            rings.close();
            membership.leave();
        });
        topology = Optional.of(rings.topology());
        directory = rings.service().directoryCheck();
        DotSource dots = new DotSource(storage.identity(), storage.system(), seams.dotsReserved());
        Environment environment = new Environment(
                runtime,
                messenger,
                seams.membership(self, membership),
                seams.rings(self, rings.service()),
                storage,
                seams.recordFormat(self, new RecordVersioning()),
                seams.dots(self, dots),
                files.replication().with(care.tombstones()));
        dots.start(Completion.of(
                first -> serve(environment, files, care), failure -> startFailure = Optional.of(failure)));
    }

    private void serve(Environment environment, Wiring files, Upkeep care) {
        Replication created = new Replication(environment);
        created.start();
        node.drainWith(() -> created.drainToStop(DRAIN_MILLIS));
        files.mergeFunctions().forEach(created::offer);
        files.listeners().forEach(created::listen);
        files.configuration().instances(ClientKeys.FILE).values().forEach(created::limit);
        created.openKeyspaces(files.definitions())
                .forEach(opening -> opening.whenComplete((opened, failure) -> {
                    if (failure != null) {
                        startFailure = Optional.of(failure);
                    }
                }));
        replication = Optional.of(created);
        Repair keeper = new Repair(new RepairEnvironment(
                environment.runtime(),
                environment.messenger(),
                environment.membership(),
                environment.rings(),
                environment.storage(),
                environment.versioning(),
                created.annulus()::keyspaces,
                new SeamedStaleRecords(created.staleRecords(), created.annulus(), seams, node),
                care.repair()));
        keeper.start();
        repairs = Optional.of(keeper);
        RegionNode links = new RegionNode(new RegionsEnvironment(
                environment.runtime(),
                environment.messenger(),
                environment.membership(),
                environment.rings(),
                environment.storage(),
                environment.versioning(),
                seams.regionHost(node, created.regionHost()),
                seams.links(node, new SimulatedLinks(node.world(), Duration.ZERO).networkOf(node)),
                RegionsConfig.of(files.configuration().values(RegionsKeys.FILE))));
        links.start();
        regions = Optional.of(links);
    }

    /** The node. */
    public SimulatedNode node() {
        return node;
    }

    /** A keyspace, while the node runs and has opened it. */
    public Optional<Keyspace> keyspace(String name) {
        return annulus().flatMap(view -> view.keyspace(name)).map(keyspace -> seams.keyspace(node, keyspace));
    }

    /** The cluster as this node sees it, while it runs. */
    public Optional<Annulus> annulus() {
        return node.isRunning() ? replication.map(Replication::annulus) : Optional.empty();
    }

    /** The links to other regions, while the node runs. */
    public Optional<Regions> regions() {
        return regions.filter(any -> node.isRunning()).map(RegionNode::service);
    }

    /** Changes of the ring, while the node runs. */
    public Optional<Topology> topology() {
        return node.isRunning() ? topology : Optional.empty();
    }

    /** What keeps its records the same as those of others, while the node runs; used on its loop. */
    public Optional<Repairs> repairs() {
        return repairs.filter(keeper -> node.isRunning()).map(keeper -> keeper);
    }

    /** Why the node does not serve in this life, when its disk would not take what it must reserve first, or a keyspace could not be opened. */
    public Optional<Throwable> startFailure() {
        return startFailure;
    }

    /** Whether the node holds back its answers until its witnesses have replied, as for a moment after a start. */
    public boolean isCheckingDirectory() {
        return node.isRunning() && directory.isChecking();
    }

    /** Whether the node runs, knows its ring, and has no keyspace that waits for its definition. */
    public boolean serves() {
        return annulus().map(view -> view.ring().ring().isPresent()).orElse(false)
                && replication.orElseThrow().areKeyspacesOpen();
    }
}
