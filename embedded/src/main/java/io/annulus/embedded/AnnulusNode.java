package io.annulus.embedded;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.admin.DoubtReport;
import io.annulus.api.backup.Backups;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.map.Maps;
import io.annulus.api.net.PeerTraffic;
import io.annulus.api.region.Regions;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.repair.RepairStatus;
import io.annulus.api.ring.Topology;
import io.annulus.backup.BackupConfig;
import io.annulus.backup.BackupEnvironment;
import io.annulus.backup.disk.NodeBackups;
import io.annulus.backup.disk.Surroundings;
import io.annulus.maps.NodeMaps;
import io.annulus.membership.GossipConfig;
import io.annulus.membership.GossipMembership;
import io.annulus.regions.RegionsConfig;
import io.annulus.regions.node.RegionNode;
import io.annulus.regions.node.RegionsEnvironment;
import io.annulus.regions.tls.TlsNetwork;
import io.annulus.repair.Repair;
import io.annulus.repair.RepairConfig;
import io.annulus.repair.RepairEnvironment;
import io.annulus.replication.Environment;
import io.annulus.replication.KeyspaceDefinition;
import io.annulus.replication.Replication;
import io.annulus.replication.ReplicationConfig;
import io.annulus.ring.NodeRing;
import io.annulus.ring.RingConfig;
import io.annulus.runtime.NodeSettingsParser;
import io.annulus.runtime.PackageOpener;
import io.annulus.runtime.RuntimeConfig;
import io.annulus.runtime.system.CompiledApart;
import io.annulus.runtime.system.RequiredModules;
import io.annulus.runtime.system.RunningJvm;
import io.annulus.runtime.system.SystemRuntime;
import io.annulus.spi.map.MapHost;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.JvmAccess;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.text.EscapedLog;
import io.annulus.storage.disk.DiskNames;
import io.annulus.storage.disk.DiskStorage;
import io.annulus.storage.disk.MemoryStorage;
import io.annulus.storage.disk.StorageCode;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.History;
import io.annulus.support.config.NodeHistory;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.BackupKeys;
import io.annulus.support.config.keys.InMemoryRules;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.config.keys.MembershipKeys;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.RegionsKeys;
import io.annulus.support.config.keys.RepairKeys;
import io.annulus.support.config.keys.ReplicationKeys;
import io.annulus.support.config.keys.RingKeys;
import io.annulus.support.config.keys.StorageKeys;
import io.annulus.support.config.keys.TransportKeys;
import io.annulus.support.loop.LoopCall;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.aeron.MemoryMessenger;
import io.annulus.transport.aeron.NodeKey;
import io.annulus.transport.aeron.Transport;
import io.annulus.versioning.DotSource;
import io.annulus.versioning.RecordVersioning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running embedded node, from {@link Annulus#start}. It runs the same code as a Karaf node. Any thread except the event loop may start,
 * use and close it. Closing finishes operations in flight, delivers hints and announces the shutdown, within a few seconds. It is
 * idempotent.
 */
public final class AnnulusNode implements AutoCloseable {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(AnnulusNode.class));

    /** For operations under way, and then for what is kept for others. */
    private static final int DRAIN_MILLIS = 5_000;

    /** For the comparison of the files, two votes, and the emptying of a table. */
    private static final int EDIT_SECONDS = 15;

    /** For the vote on a new keyspace. */
    private static final int DEFINITION_SECONDS = 5;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Configuration keys;
    private final JvmAccess access;
    private final SystemRuntime runtime;
    private final LoopThread loop;
    private Network traffic;
    private GossipMembership membership;
    private NodeRing rings;
    private Replication replication;
    private Repair repair;
    private RegionNode regions;
    private NodeBackups backups;
    private NodeMonitor monitor;
    private NodeSnapshots snapshots;
    private ClusterWait waits;
    private Maps maps;
    private boolean closed;

    private AnnulusNode(Configuration keys, TimeSource time) {
        this.keys = keys;
        RequiredModules.check();
        access = new PackageOpener(new RunningJvm()).open();
        if (!keys.values(NodeKeys.FILE).get(NodeKeys.IN_MEMORY)) {
            // Beside what comes before the data directory is opened.
            Thread loading = new Thread(AnnulusNode::prepareCode, "kv-storage-code");
            loading.setDaemon(true);
            loading.start();
        }
        runtime = SystemRuntime.start(RuntimeConfig.of(keys.values(NodeKeys.FILE)), time);
        loop = new LoopThread(runtime.loop());
        parts.push(runtime);
    }

    private static void prepareCode() {
        CompiledApart.tell();
        StorageCode.load();
    }

    /** Opens the keyspaces too; see {@link Annulus#start}. Tests choose the date through the clocks. */
    static AnnulusNode start(AnnulusConfig config, TimeSource time) {
        Configuration keys = keysOf(config);
        keys.files().values().forEach(values -> values.validated().doubts().forEach(LOG::warn));
        keys.files().values().forEach(values -> values.risks().forEach(risk -> LOG.warn(risk.text())));
        NodeLimits.ignoredIn(keys).forEach(LOG::warn);
        AnnulusNode node = new AnnulusNode(keys, time);
        try {
            if (node.runtime.isInMemory()) {
                node.wireInMemory(config);
            } else {
                node.wire(config);
            }
            config.extras().mergeFunctions().forEach(node.replication::offer);
            config.extras().listeners().forEach(node.replication::listen);
            node.open(keys.instances(KeyspaceKeys.FILE));
            node.waits.allow(EDIT_SECONDS, () -> !node.replication.isFollowingFiles());
            return node;
        } catch (IOException e) {
            node.closeAfter(e);
            throw new UncheckedIOException(e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            node.closeAfter(e);
            throw e;
        }
    }

    /** A keyspace that is given twice fails the start with the same exception as any other that cannot be opened. */
    private static Configuration keysOf(AnnulusConfig config) {
        try {
            return Components.toKeys(config);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private void open(Map<String, Values> files) {
        List<KeyspaceDefinition> definitions = new ArrayList<>();
        LoopThread.await(replication.configureKeyspaces(files)).forEach((instance, keyspace) -> {
            keyspace.notices().forEach(LOG::warn);
            String source = files.get(instance).source();
            definitions.add(keyspace.from(source.endsWith(ConfigFile.SUFFIX) ? source : ""));
        });
        replication.openKeyspaces(definitions).forEach(opened -> LoopThread.await(opened.toCompletableFuture()));
    }

    /** What ended the start is what its caller hears of. */
    private void closeAfter(Throwable failure) {
        try {
            close();
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    /** Reads the node's identity, and refuses a new node before anything is written if one of its files has doubts. */
    private NodeSettings identity() {
        DiskNames stored = new DiskNames();
        NodeSettingsParser.Result node =
                new NodeSettingsParser(Optional.empty(), Optional.empty(), stored).read(keys.values(NodeKeys.FILE));
        node.notices().forEach(LOG::warn);
        Path directory = node.settings().dataDirectory();
        nodeFiles().forEach(values -> NodeHistory.admit(values, name -> stored.systemValue(directory, name)));
        return node.settings();
    }

    private Stream<Values> nodeFiles() {
        return keys.files().values().stream().filter(values -> !values.schema().isFactory());
    }

    /** @throws IllegalArgumentException if a setting is in doubt or needs a disk or a network */
    private void wireInMemory(AnnulusConfig config) throws IOException {
        nodeFiles().forEach(values -> InMemoryRules.check(NodeHistory.admit(values, name -> Optional.empty())));
        NodeSettings node = config.node();
        TransportConfig transport = TransportConfig.of(keys.values(TransportKeys.FILE));
        Values values = keys.values(StorageKeys.FILE);
        MemoryStorage storage =
                MemoryStorage.open(config.limits().storage(values, node.dataDirectory()), values, node.node(), runtime);
        NodeIdentity identity =
                new NodeIdentity(node.node(), storage.engine().identity().storeId(), node.endpoint());
        MemoryMessenger messenger = new MemoryMessenger(transport, identity, runtime);
        parts.push(storage);
        traffic = messenger;
        startCores(config, node, storage.engine(), messenger);
    }

    private void wire(AnnulusConfig config) throws IOException {
        Optional<NodeKey> key = ConfiguredKeys.inUse(config, keys.values(TransportKeys.FILE));
        NodeSettings settings = identity();
        DiskStorage disk = RememberedStorage.open(config, keys, settings, runtime.loop());
        parts.push(disk);
        StorageEngine storage = disk.engine();
        History history = NodeHistory.read(storage.system()::read);
        Values transport = history.keep(keys.values(TransportKeys.FILE), TransportKeys.CLUSTER_NAME);
        history.notices().forEach(LOG::warn);
        disk.expireBy(runtime.loop(), runtime.clock());
        Transport messenger = Transport.start(
                TransportConfig.of(transport),
                new NodeIdentity(settings.node(), storage.identity().storeId(), settings.endpoint()),
                TransportConfig.bindAddress(transport, settings.endpoint()),
                key.map(NodeKey::keyring),
                runtime);
        parts.push(messenger);
        traffic = messenger;
        parts.push(runtime.problems().add(messenger::problems)::cancel);
        NodeHistory.record(runtime.loop(), storage.system(), settings.rack(), messenger.clusterName());
        key.ifPresent(used -> parts.push(used.watch(runtime)));
        startCores(config, settings, storage, messenger);
        List<Object> services = List.of(
                annulus(), topology(), regions(), repair, backups, storage, disk.strays(), messenger, runtime, access);
        parts.push(CommandServer.start(config, keys, settings, services));
    }

    private void startCores(AnnulusConfig config, NodeSettings settings, StorageEngine storage, Messenger messenger)
            throws IOException {
        membership = loop.call(() -> new GossipMembership(
                GossipConfig.of(keys.values(MembershipKeys.FILE)), settings, storage.identity(), runtime, messenger));
        parts.push(() -> loop.run(membership::leave));
        rings = loop.call(() -> {
            NodeRing created = new NodeRing(
                    settings, runtime, messenger, membership, storage, RingConfig.of(keys.values(RingKeys.FILE)));
            created.start();
            return created;
        });
        parts.push(() -> loop.run(rings::close));
        DotSource dots = new DotSource(storage.identity(), storage.system(), DotSource.DEFAULT_BLOCK);
        loop.await(dots::start);
        serve(messenger, storage, dots, config.limits().replication(keys.values(ReplicationKeys.FILE)));
        backups = new NodeBackups(
                new BackupEnvironment(
                        settings,
                        runtime,
                        rings.service(),
                        annulus(),
                        new RecordVersioning(),
                        BackupConfig.of(keys.values(BackupKeys.FILE))),
                Surroundings.REAL);
        parts.push(backups::awaitEnd);
        loop.run(backups::start);
        parts.push(() -> loop.run(backups::close));
        loop.run(() -> backups.shareWork(messenger));
        Cancellable backupLog = loop.call(() -> BackupLog.follow(rings.service()));
        parts.push(() -> loop.run(backupLog::cancel));
        waits = new ClusterWait(
                loop, settings, membership, () -> rings.service().state().explanation());
        parts.push(waits::close);
    }

    private void serve(Messenger messenger, StorageEngine storage, DotSource dots, ReplicationConfig config)
            throws IOException {
        RecordVersioning versioning = new RecordVersioning();
        replication = loop.call(() -> {
            Replication created = new Replication(new Environment(
                    runtime, messenger, membership, rings.service(), storage, versioning, dots, config));
            created.start();
            return created;
        });
        parts.push(() -> loop.run(replication::close));
        maps = new NodeMaps(((MapHost.Source) replication.annulus()).mapHost());
        repair = loop.call(() -> {
            Repair created = new Repair(new RepairEnvironment(
                    runtime,
                    messenger,
                    membership,
                    rings.service(),
                    storage,
                    versioning,
                    replication.annulus()::keyspaces,
                    replication.staleRecords(),
                    RepairConfig.of(keys.values(RepairKeys.FILE))));
            created.start();
            return created;
        });
        parts.push(() -> loop.run(repair::close));
        linkRegions(messenger, storage, versioning);
        monitor = new NodeMonitor(annulus(), runtime, storage, traffic, regions());
        parts.push(monitor::close);
        snapshots = new NodeSnapshots(runtime.loop(), storage.snapshots(), annulus());
        parts.push(snapshots::close);
        parts.push(this::drain);
    }

    private void linkRegions(Messenger messenger, StorageEngine storage, RecordVersioning versioning)
            throws IOException {
        Values values = keys.values(RegionsKeys.FILE);
        TlsNetwork network =
                TlsNetwork.open(values, messenger.local().host(), Path.of(""), runtime.loop(), traffic::newFormat);
        parts.push(network);
        regions = new RegionNode(new RegionsEnvironment(
                runtime,
                messenger,
                membership,
                rings.service(),
                storage,
                versioning,
                replication.regionHost(),
                network,
                RegionsConfig.of(values)));
        loop.run(regions::start);
        parts.push(() -> loop.run(regions::close));
    }

    /** What does not end in time is told so when the request path closes; what is in memory then is in the log, too. */
    private void drain() {
        LoopCall.awaitBriefly(runtime.loop(), rings.handOver(), rings.handOverSeconds(), "The handover");
        replication
                .drainToStop(DRAIN_MILLIS)
                .toCompletableFuture()
                .completeOnTimeout(annulus().drainStatus(), 2 * DRAIN_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** The maps that all nodes share. Opening one waits until the node serves. */
    public Maps maps() {
        return maps;
    }

    /** The cluster as this node sees it. */
    public Annulus annulus() {
        return replication.annulus();
    }

    /** Prometheus metrics and health checks. */
    public NodeMonitor monitor() {
        return monitor;
    }

    /** Takes, lists, deletes and restores snapshots of this node's data. */
    public NodeSnapshots snapshots() {
        return snapshots;
    }

    /** The ranges in doubt of all members, as {@code kv:repair --doubts} lists them; waits a few seconds at most. */
    public DoubtReport doubts() {
        return loop.await(repair::doubts);
    }

    /** Starts a round of anti-entropy, as {@code kv:repair} does, or returns the one that is running. */
    public RepairRound startRepair() {
        return loop.call(() -> repair.compare(true));
    }

    /** The progress of anti-entropy, including the round of {@link #startRepair}. */
    public RepairStatus repairStatus() {
        return loop.call(repair::status);
    }

    /** The queues and counters of repair, as {@code kv:stages} lists them. */
    public List<Stage> repairStages() {
        return loop.call(repair::stages);
    }

    /** The traffic of each recently active peer, as {@code kv:net} lists it. */
    public List<PeerTraffic> peerTraffic() {
        return loop.call(traffic::peers);
    }

    /** The transport's counters since the start, by names such as {@code transport.sent.bytes}. */
    public Map<String, Long> networkCounters() {
        return traffic.counters();
    }

    /** Accepts the possible loss in all ranges in doubt, as {@code kv:repair --accept-loss} does; waits a few seconds at most. */
    public DoubtReport acceptLoss() {
        return loop.await(repair::acceptLoss);
    }

    /** States that all unreachable nodes are stopped, as {@code kv:repair --holders-stopped} does, and returns the epoch of the ring that records it. */
    public long confirmHoldersStopped() {
        return loop.await(repair::confirmHoldersStopped);
    }

    /** Takes, lists, verifies and restores backups of the whole cluster, as {@code kv:backup} does. */
    public Backups backups() {
        return backups;
    }

    /** The links to other regions. */
    public Regions regions() {
        return regions.service();
    }

    /** Plans, commits and follows topology changes. */
    public Topology topology() {
        return rings.topology();
    }

    /**
     * A keyspace of the cluster, whichever node declared or {@linkplain Annulus#createKeyspace(String, java.util.Map) created} it.
     *
     * @throws IllegalArgumentException when there is none of that name
     */
    public Keyspace keyspace(String name) {
        return annulus()
                .keyspace(name)
                .orElseThrow(() ->
                        new IllegalArgumentException("The keyspace '" + name + "' is not configured on this node."));
    }

    /**
     * Waits until the node has a ring and serves. A single node does so within a second, and a new cluster once its initial members have
     * reached each other. If the cluster has yet to vote on a keyspace of this node, it waits a few seconds for that too.
     *
     * @throws IllegalStateException if the node is closed, or has no ring in time; the message and the log say what it is waiting for
     */
    public void awaitServing(int seconds) {
        waits.require(
                "has no ring", seconds, () -> rings.service().state().ring().isPresent());
        waits.allow(Math.min(seconds, DEFINITION_SECONDS), replication::areKeyspacesOpen);
    }

    /** Waits until the given number of members, including this one, are up and have announced a ring. */
    public void awaitMembersUp(int count, int seconds) {
        waits.require(
                "does not see " + count + " members up",
                seconds,
                () -> membership.members().stream()
                                .filter(view -> view.status() == MemberStatus.UP
                                        && view.member().ringEpoch() > 0)
                                .count()
                        >= count);
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        RuntimeException first = null;
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                first = first == null ? new IllegalStateException("the node did not close cleanly", e) : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
