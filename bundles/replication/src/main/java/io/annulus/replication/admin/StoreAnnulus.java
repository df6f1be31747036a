package io.annulus.replication.admin;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.ClientFigures;
import io.annulus.api.DrainStatus;
import io.annulus.api.HintStatus;
import io.annulus.api.HotKey;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.NodeStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.Reach;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReplicaHolding;
import io.annulus.api.TombstoneStatus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.MapLosses;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.replication.admin.health.HintProgress;
import io.annulus.replication.admin.health.NodeHealth;
import io.annulus.replication.admin.health.ServingMembers;
import io.annulus.replication.admin.health.cluster.ClusterHealth;
import io.annulus.replication.handoff.HeldHints;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.keyspace.operation.ArgumentChecks;
import io.annulus.replication.keyspace.operation.Asked;
import io.annulus.replication.keyspace.operation.Operations;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.Maintenance;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.quorum.read.GetCommand;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.replica.hint.HintStore;
import io.annulus.replication.replica.truncate.GenerationChange;
import io.annulus.replication.replica.truncate.Generations;
import io.annulus.replication.schema.KeyspaceCommands;
import io.annulus.replication.schema.MapDefinitions;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.health.Monitored;
import io.annulus.spi.health.ProblemBoard;
import io.annulus.spi.map.MapHost;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.StorageEngine;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The {@link Annulus} service of a node. Any thread. */
public final class StoreAnnulus implements Annulus, Monitored, MapHost.Source {

    /** The maximum age of the statistics that this node reports. */
    public static final long STATUS_MILLIS = 250;

    private static final long RETRY_MILLIS = 100;
    private static final String ADMINISTRATION = "the callers of Annulus";

    private final NodeContext node;
    private final StorageEngine storage;
    private final Clients clients;
    private final Maintenance maintenance;
    private final Drain drain;
    private final Operations operations;
    private final KnownMembers members;
    private final ClusterViews views;
    private final ClusterReports reports;
    private final NodeHealth health;
    private final ClusterHealth clusterHealth;
    private final ServingMembers serving;
    private final KeyspaceCommands commands;
    private final Map<String, Access> administration = new ConcurrentHashMap<>();
    private final HintProgress handoff = new HintProgress();
    private final KeyspaceList keyspaces;

    /** Written on the event loop, read by any thread. */
    private volatile Map<NodeId, HintStatus> hints = Map.of();

    /** Written on the event loop, read by any thread. */
    private volatile HintStatus allHints = HintStatus.NONE;

    public StoreAnnulus(
            NodeContext node,
            StorageEngine storage,
            Clients clients,
            Maintenance maintenance,
            Drain drain,
            Retention retention,
            Operations operations) {
        this.node = node;
        this.keyspaces = new KeyspaceList(() -> node.ring().agreed());
        this.storage = storage;
        this.clients = clients;
        this.maintenance = maintenance;
        this.drain = drain;
        this.operations = operations;
        this.members = new KnownMembers(node, node.now());
        this.health = new NodeHealth(this, node, storage, clients, handoff);
        this.serving = new ServingMembers(node);
        this.clusterHealth = new ClusterHealth(this, node, health, serving);
        this.commands = new KeyspaceCommands(node);
        this.views = new ClusterViews(node, this::status);
        this.reports = new ClusterReports(node, () -> OwnReport.of(node, storage, retention, kept, this));
    }

    private HintStore kept;
    private HeldHints held;
    private Reads readPath;
    private Generations generations;
    private Predicate<String> isKnown;

    private Supplier<TombstoneStatus> tombstones = () -> TombstoneStatus.NONE;

    /** Written on the event loop, read by any thread. */
    private volatile long reads;

    /** Written on the event loop, read by any thread. */
    private volatile long extraReads;

    @Override
    public NodeStatus status() {
        List<MemberView> known = members();
        int up = (int)
                known.stream().filter(view -> view.status() == MemberStatus.UP).count();
        RingState ring = ring();
        boolean serving = diagnose().stream().noneMatch(Problem::stopsService);
        return new NodeStatus(
                node.membership().self(),
                ring,
                storage.status(),
                up,
                known.size(),
                allHints,
                operations.load(reads, extraReads),
                serving);
    }

    @Override
    public List<String> problems() {
        return diagnose().stream().map(Problem::message).toList();
    }

    @Override
    public List<Problem> diagnose() {
        return health.problems();
    }

    @Override
    public List<ClusterProblem> clusterProblems() {
        return clusterHealth.problems();
    }

    @Override
    public Map<String, Double> failing() {
        return clusterHealth.failing();
    }

    @Override
    public ProblemBoard board() {
        return node.runtime().problems();
    }

    @Override
    public MapHost mapHost() {
        return new NodeMapHost(this, new MapDefinitions(node, commands), served -> served);
    }

    @Override
    public MapHost mapHost(Client client) {
        return new NodeMapHost(this, new MapDefinitions(node, commands), served -> served.another(client));
    }

    @Override
    public Set<NodeId> notServing(String keyspace) {
        return serving.notServing(keyspace);
    }

    public ServingMembers servingMembers() {
        return serving;
    }

    @Override
    public List<MemberView> members() {
        return members.all();
    }

    @Override
    public RingState ring() {
        return node.ring().state();
    }

    @Override
    public List<KeyspaceSettings> keyspaces() {
        return keyspaces.served();
    }

    @Override
    public Map<String, String> keyspaceSources() {
        return keyspaces.sources();
    }

    @Override
    public Optional<Keyspace> keyspace(String name) {
        return keyspaces.find(name);
    }

    @Override
    public Optional<Keyspace> keyspace(String name, String consumer) {
        Objects.requireNonNull(consumer, "consumer");
        if (consumer.isBlank() || consumer.equals(Callbacks.NODE)) {
            throw new IllegalArgumentException(
                    "Consumer name '" + consumer + "' is blank or reserved. Choose another name.");
        }
        return keyspace(name).map(served -> ((StoreKeyspace) served).namedFor(consumer));
    }

    @Override
    public CompletionStage<List<ReplicaHolding>> endpoints(String keyspace, byte[] key, int timeoutMillis) {
        ArgumentChecks.checkKey(key);
        if (keyspaces.find(keyspace).isEmpty()) {
            throw new IllegalArgumentException(
                    "Keyspace '" + keyspace + "' does not exist. This node serves " + keyspaces.names() + ".");
        }
        ArgumentChecks.checkTimeout(timeoutMillis);
        StoreStage<List<ReplicaHolding>> stage = newStage();
        byte[] own = key.clone();
        GetCommand command = new GetCommand(Token.of(own), own, ReadOptions.one(), timeoutMillis);
        operations.submit(
                new Asked(keyspace, Operation.ENDPOINTS, Optional.empty(), Asked.Scope.KEY),
                administration.computeIfAbsent(keyspace, name -> clients.own(name, Callbacks.NODE)),
                own.length,
                timeoutMillis,
                stage,
                (state, leftMillis, done) -> readPath.holdings(state, command, done));
        return stage;
    }

    @Override
    public CompletionStage<Map<NodeId, NodeOpinion>> opinions(int timeoutMillis) {
        return ask(timeoutMillis, views::begin);
    }

    @Override
    public CompletionStage<Map<NodeId, NodeReport>> reports(int timeoutMillis) {
        return ask(timeoutMillis, reports::ask);
    }

    @Override
    public CompletionStage<Map<NodeId, Reach>> reach(int timeoutMillis) {
        return ask(timeoutMillis, reports::reach);
    }

    /** Asks all nodes a question, on the event loop. */
    private <T> CompletionStage<T> ask(int timeoutMillis, BiConsumer<Integer, Consumer<T>> question) {
        ArgumentChecks.checkTimeout(timeoutMillis);
        return run(done -> Failures.start(done, () -> question.accept(timeoutMillis, done::onResult)));
    }

    private <T> StoreStage<T> newStage() {
        return new StoreStage<>(node.runtime().callbacksOf(ADMINISTRATION));
    }

    private <T> StoreStage<T> onLoop(Consumer<StoreStage<T>> task) {
        StoreStage<T> stage = newStage();
        if (node.loop().fault().isPresent() || !node.loop().tryExecute(() -> task.accept(stage))) {
            stage.completeExceptionally(Failures.notQueued(node.loop(), RETRY_MILLIS));
        }
        return stage;
    }

    @Override
    public List<OperationFigures> operations() {
        return operations.figures(keyspaces.names());
    }

    @Override
    public CompletionStage<List<HotKey>> hotKeys(int sampleMillis) {
        ArgumentChecks.checkTimeout(sampleMillis);
        return onLoop(stage -> operations.samples().take(sampleMillis, stage));
    }

    @Override
    public List<ClientFigures> clients() {
        return clients.figures();
    }

    @Override
    public CompletionStage<DrainStatus> drain(int timeoutMillis) {
        ArgumentChecks.checkTimeout(timeoutMillis);
        return drain(timeoutMillis, newStage());
    }

    /** Drains for good, because the node stops. */
    public CompletionStage<DrainStatus> stop(int timeoutMillis) {
        clients.markStopping();
        return drain(timeoutMillis, new StoreStage<>(node.runtime().callbacksOf(Callbacks.NODE)));
    }

    private CompletionStage<DrainStatus> drain(int timeoutMillis, StoreStage<DrainStatus> stage) {
        Failures.loopDown(node.loop())
                .ifPresentOrElse(
                        stage::completeExceptionally,
                        () -> node.loop().execute(() -> drain.begin(timeoutMillis, stage)));
        return stage;
    }

    @Override
    public void undoDrain() {
        node.loop().execute(drain::undo);
    }

    @Override
    public DrainStatus drainStatus() {
        return drain.status();
    }

    @Override
    public void announceMaintenance(long millis) {
        Maintenance.checkPeriod(millis);
        node.loop().execute(() -> maintenance.announce(millis));
    }

    @Override
    public Map<NodeId, Long> maintenance() {
        return maintenance.left();
    }

    @Override
    public Map<NodeId, HintStatus> hints() {
        return hints;
    }

    @Override
    public CompletionStage<Set<NodeId>> awaitHints(int timeoutMillis) {
        ArgumentChecks.checkTimeout(timeoutMillis);
        return run(done -> hintWaits().awaitAll(timeoutMillis, done));
    }

    public HintWaits hintWaits() {
        return new HintWaits(node, views, reports);
    }

    @Override
    public TombstoneStatus tombstones() {
        return tombstones.get();
    }

    @Override
    public List<MapLosses> mapLosses() {
        return keyspaces.names().stream().map(clients.lostUpdates()::of).toList();
    }

    @Override
    public HintStatus heldHints() {
        return held.status();
    }

    @Override
    public void releaseHeldHints(boolean replay) {
        node.loop().execute(() -> held.release(replay));
    }

    @Override
    public CompletionStage<Set<NodeId>> truncate(String keyspace, Set<NodeId> absent) {
        return begin(keyspace, Generation.Cause.TRUNCATED, Set.copyOf(absent));
    }

    @Override
    public CompletionStage<Set<NodeId>> dropKeyspace(String keyspace, Set<NodeId> absent) {
        return begin(keyspace, Generation.Cause.DROPPED, Set.copyOf(absent));
    }

    @Override
    public CompletionStage<Set<NodeId>> reuseKeyspace(String keyspace) {
        return begin(keyspace, Generation.Cause.REUSED, Set.of());
    }

    @Override
    public CompletionStage<Set<NodeId>> createKeyspace(KeyspaceSettings settings) {
        return run(commands.create(settings));
    }

    @Override
    public CompletionStage<Set<NodeId>> createKeyspace(String name, Map<String, String> settings) {
        return run(commands.create(name, settings));
    }

    @Override
    public CompletionStage<Set<NodeId>> changeKeyspace(String name, Map<String, String> settings) {
        return run(commands.change(name, settings));
    }

    private CompletionStage<Set<NodeId>> begin(String keyspace, Generation.Cause cause, Set<NodeId> absent) {
        Objects.requireNonNull(keyspace, "keyspace");
        return run(completion -> new GenerationChange(node, generations, keyspace, cause, absent, completion)
                .start(isKnown.test(keyspace)));
    }

    <T> CompletionStage<T> run(Consumer<Completion<T>> command) {
        return onLoop(stage -> command.accept(Completion.of(stage::deliver, stage::deliverFailure)));
    }

    /** Connects the parts that are created after this service. Call it before the service is published. */
    public void connect(Supplier<TombstoneStatus> purge, HintStore hintStore, HeldHints heldHints, Reads ownReads) {
        kept = hintStore;
        readPath = ownReads;
        tombstones = purge;
        held = heldHints;
    }

    /** The same for truncations. */
    public void connect(Generations tables, Predicate<String> isKnownKeyspace) {
        generations = tables;
        isKnown = isKnownKeyspace;
    }

    /** A keyspace that is defined and not dropped. */
    Optional<Keyspace> served(String name) {
        return keyspaces.find(name).filter(any -> keyspaces.isServed(name));
    }

    /** Begins to answer and run surveys. Event loop only. */
    public void register(Routes routes) {
        views.register(routes);
        reports.register(routes);
        serving.register(routes);
        clusterHealth.register(routes);
    }

    /** The name of the function that merges siblings of a keyspace that this node serves; empty text for none. */
    public String mergeOf(String keyspace) {
        return keyspaces
                .find(keyspace)
                .map(served -> ((StoreKeyspace) served).merge())
                .orElse("");
    }

    /** Called on the event loop. */
    public void add(Keyspace keyspace, String source, boolean isDefined) {
        keyspaces.add(keyspace, source, isDefined);
    }

    /** Called on the event loop. */
    public void remove(String name) {
        keyspaces.remove(name);
    }

    /** Called on the event loop. */
    public void hints(HintStatus all, Map<NodeId, HintStatus> byOwner) {
        allHints = all;
        hints = Collections.unmodifiableMap(byOwner);
        handoff.observe(byOwner, owner -> !node.isDown(owner), maintenance::isIn, node.now());
    }

    /** How many reads there were, and extra requests for them; called on the event loop. */
    public void reads(long all, long extra) {
        reads = all;
        extraReads = extra;
    }
}
