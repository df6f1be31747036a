package io.annulus.testkit;

import io.annulus.api.Annulus;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.map.Maps;
import io.annulus.maps.NodeMaps;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.runtime.Completion;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Wiring;
import io.annulus.versioning.DotSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An in-memory cluster of nodes 1 to n on virtual time, with fault injection. A test receives it once all nodes serve and see each other as
 * up. It is thread-safe, and deterministic if the test uses one thread.
 *
 * <p>Time advances only while a thread waits for one of the store's stages, or in {@link #advance} and the other waiting methods. A
 * partition that a test creates between {@code put} and {@code join} therefore affects that put.
 */
public final class TestCluster implements AutoCloseable {

    private static final int MAX_NODES = 16;

    /** A consumer may begin as many puts at once as with a node of production. */
    private static final Seams AS_IN_PRODUCTION = new Seams() {
        @Override
        public int dotsReserved() {
            return DotSource.DEFAULT_BLOCK;
        }
    };

    private static final Duration MOST_WAIT = Duration.ofMinutes(2);

    private final DrivenWorld driven;
    private final FaultQueue faults = new FaultQueue();
    private final Map<String, KeyspaceSettings> keyspaces = new TreeMap<>();
    private final Map<String, KeyspaceSettings> created = new ConcurrentHashMap<>();
    private final Map<Integer, Maps> maps = new ConcurrentHashMap<>();
    private final Nodes nodes;
    private final long seed;

    /** @param prefix of the nodes' names */
    TestCluster(DrivenWorld driven, String prefix, int count, Wiring wiring, Seams links) {
        checkSize(count);
        this.driven = driven;
        this.seed = driven.ask(SimulatedWorld::seed);
        for (KeyspaceSettings keyspace : wiring.keyspaces()) {
            if (keyspaces.put(keyspace.name(), keyspace) != null) {
                throw new IllegalArgumentException(
                        "keyspace '" + keyspace.name() + "' is configured twice. Remove one of the two.");
            }
        }
        List<SimulatedAnnulus> wired = driven.ask(world -> world.addRing(prefix, count, 0).stream()
                .map(node -> new SimulatedAnnulus(node, wiring, AS_IN_PRODUCTION.under(links)))
                .toList());
        this.nodes = new Nodes(wired, List.copyOf(keyspaces.keySet()));
    }

    /** Starts a cluster with these keyspaces, for tests without the JUnit extension. The caller must close it. */
    public static TestCluster start(int nodes, List<KeyspaceSettings> keyspaces, long seed) {
        return start(nodes, keyspaces, seed, NodeSetup.defaults());
    }

    /** Starts a cluster with other settings, merge functions or listeners. */
    public static TestCluster start(int nodes, List<KeyspaceSettings> keyspaces, long seed, NodeSetup setup) {
        TestCluster cluster = new TestCluster(
                new DrivenWorld(new SimulatedWorld(seed)), "n", nodes, setup.wiring(keyspaces), Seams.NONE);
        cluster.awaitAllUp();
        return cluster;
    }

    static void checkSize(int nodes) {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException(
                    "A test cluster cannot have " + nodes + " nodes. Allowed: 1 to " + MAX_NODES);
        }
    }

    /** Returns the maps of node 1. */
    public Maps maps() {
        return maps(1);
    }

    /** Returns the maps of the given node. They refuse all calls while the node is down, and work again after a restart, without their listeners. */
    public Maps maps(int node) {
        return maps.computeIfAbsent(
                node, any -> new NodeMaps(new DrivenMapHost(driven, faults, nodes.get(node), node)));
    }

    /** Returns a keyspace of node 1. */
    public Keyspace keyspace(String name) {
        return keyspace(name, 1);
    }

    /**
     * Returns a keyspace of the given node. It refuses all operations while the node is down, and works again after a restart.
     *
     * @throws IllegalArgumentException if the keyspace or the node does not exist
     */
    public Keyspace keyspace(String name, int node) {
        KeyspaceSettings settings = created.getOrDefault(name, keyspaces.get(name));
        if (settings == null) {
            throw new IllegalArgumentException("keyspace '" + name + "' is not one of " + keyspaces.keySet()
                    + "; add .keyspace(\"" + name + "\", mode) to the extension");
        }
        return new DrivenKeyspace(driven, faults, nodes.get(node), node, settings);
    }

    /** Partitions the network between two groups of nodes. Messages in flight are lost too. */
    public void partition(Collection<Integer> side, Collection<Integer> other) {
        List<SimulatedNode> one = nodes.simulated(side);
        List<SimulatedNode> two = nodes.simulated(other);
        List<Integer> both = side.stream().filter(other::contains).toList();
        if (one.isEmpty() || two.isEmpty() || !both.isEmpty()) {
            throw new IllegalArgumentException("a partition of " + side + " from " + other
                    + " has an empty side or a node on both sides; name each node once");
        }
        driven.inside(world -> world.network().partition(one, two));
    }

    /** Cuts a node off from all others. */
    public void isolate(int node) {
        partition(List.of(node), nodes.allBut(node));
    }

    /** Ends all partitions. The nodes need a few seconds to see each other again; see {@link #awaitAllUp}. */
    public void heal() {
        driven.inside(world -> world.network().heal());
    }

    /**
     * Simulates a power loss of a node. Synced writes stay on its disk. Its writes in flight fail with {@code OutcomeUnknownException}, and
     * other operations with {@code StoreClosedException}.
     */
    public void crash(int node) {
        SimulatedNode crashed = nodes.get(node).node();
        driven.inside(world -> {
            require(crashed.isRunning(), "node " + node + " is already down; call restart(" + node + ") first");
            crashed.crash();
            driven.endAll(operation -> operation.node() == node && operation.isOrphaned(), "node " + node + " crashed");
        });
    }

    /** Restarts a node that is down with its existing data, and waits until it serves. */
    public void restart(int node) {
        SimulatedNode restarted = nodes.get(node).node();
        driven.inside(world -> {
            require(!restarted.isRunning(), "node " + node + " is running; call crash(" + node + ") first");
            restarted.restart();
        });
        await(() -> nodes.serves(node), "node " + node + " does not serve");
    }

    /** Advances virtual time. */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time cannot go back by " + time.negated() + "; advance by 0 or more");
        }
        driven.drive(() -> false, time);
    }

    /** Schedules a fault or any other action after a delay in virtual time. */
    public void after(Duration delay, Runnable action) {
        driven.plan(delay, Objects.requireNonNull(action, "action"));
    }

    /** Waits until all running nodes serve and see each other as up. */
    public void awaitAllUp() {
        await(
                nodes::areAllUp,
                "not all running nodes have marked each other up; if the network is partitioned, call heal() first");
    }

    /** Waits until all other running nodes have marked a node down, and so no longer send it requests. */
    public void awaitDown(int node) {
        nodes.get(node);
        await(
                () -> nodes.holdDown(node),
                "not all other nodes have marked node " + node + " down; crash or isolate it first");
    }

    /** Makes the next read or write, according to the fault, fail in any keyspace and on any node. */
    public void failNext(Fault fault) {
        failNext(fault, 1);
    }

    /** Makes the given number of reads or writes fail, after any faults that are already queued. */
    public void failNext(Fault fault, int times) {
        if (times < 1) {
            throw new IllegalArgumentException("a fault cannot occur " + times + " times; ask for 1 or more");
        }
        faults.add(fault, times);
    }

    /**
     * Creates siblings of a key, as clients in conflict would: it adds each value with {@link Context#NONE}, through the nodes in turn.
     *
     * @throws IllegalArgumentException if the keyspace is not causal, and so has no siblings
     */
    public void plantSiblings(String keyspace, byte[] key, byte[]... values) {
        if (keyspace(keyspace).settings().mode() != KeyspaceMode.CAUSAL) {
            throw new IllegalArgumentException(
                    "keyspace '" + keyspace + "' is last-write-wins and keeps no siblings; plant them in a causal one");
        }
        List<Integer> serving = driven.ask(world -> nodes.running());
        require(!serving.isEmpty(), "all nodes are down; restart one first");
        for (int i = 0; i < values.length; i++) {
            int at = serving.get(i % serving.size());
            Keyspace faultless = new DrivenKeyspace(
                    driven,
                    new FaultQueue(),
                    nodes.get(at),
                    at,
                    keyspace(keyspace).settings());
            CompletableFuture<WriteResult> put = faultless
                    .put(key, values[i], WriteOptions.replacing(Context.NONE))
                    .toCompletableFuture();
            driven.await(put::isDone);
            put.getNow(null);
        }
    }

    /** Creates a keyspace on every node as {@link Annulus#createKeyspace(KeyspaceSettings)} does, through the first node that runs. */
    public void createKeyspace(KeyspaceSettings settings) {
        operate(annulus -> annulus.createKeyspace(settings));
        created.put(settings.name(), settings);
    }

    /** Creates a keyspace from the keys of a keyspace's file, as {@link Annulus#createKeyspace(String, Map)} takes them. */
    public void createKeyspace(String name, Map<String, String> settings) {
        operate(annulus -> annulus.createKeyspace(name, settings));
        created.put(
                name,
                driven.ask(world -> nodes.get(nodes.firstRunning())
                        .keyspace(name)
                        .orElseThrow()
                        .settings()));
    }

    /** Empties a keyspace as {@link Annulus#truncate(String)} does, through the first node that runs. */
    public void truncate(String keyspace) {
        operate(annulus -> annulus.truncate(keyspace));
    }

    /** The same, and accepts the loss of what some nodes acknowledge until they return. */
    public void truncate(String keyspace, int... absent) {
        operate(annulus -> annulus.truncate(keyspace, idsOf(absent)));
    }

    /** Drops a keyspace as {@link Annulus#dropKeyspace(String)} does, through the first node that runs. */
    public void dropKeyspace(String keyspace) {
        operate(annulus -> annulus.dropKeyspace(keyspace));
    }

    /** The same, and accepts the loss of what some nodes acknowledge until they return. */
    public void dropKeyspace(String keyspace, int... absent) {
        operate(annulus -> annulus.dropKeyspace(keyspace, idsOf(absent)));
    }

    private Set<NodeId> idsOf(int[] numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> nodes.get(number).node().settings().node())
                .collect(Collectors.toSet());
    }

    /** Lets leases be granted again as {@code kv:repair --holders-stopped} does, through the first node that runs. */
    public void confirmHoldersStopped() {
        driven.resultOf(onFirstNode(node -> {
            CompletableFuture<Long> confirmed = new CompletableFuture<>();
            node.node()
                    .loop()
                    .execute(() -> node.repairs()
                            .orElseThrow()
                            .confirmHoldersStopped(
                                    Completion.of(confirmed::complete, confirmed::completeExceptionally)));
            return confirmed;
        }));
    }

    private void operate(Function<Annulus, CompletionStage<Set<NodeId>>> command) {
        driven.resultOf(onFirstNode(node -> command.apply(node.annulus().orElseThrow())));
    }

    /** Starts something on the first node that runs. Waiting for its stage runs the cluster. */
    <T> CompletionStage<T> onFirstNode(Function<SimulatedAnnulus, CompletionStage<T>> call) {
        int number = driven.ask(world -> nodes.firstRunning());
        SimulatedAnnulus node = nodes.get(number);
        Operation.Request<T> request = new Operation.Request<>(
                number, true, Optional.empty(), MOST_WAIT, () -> node.annulus().isPresent(), () -> call.apply(node));
        return driven.begin(request, Optional.empty());
    }

    /** Under the lock of the world. */
    Nodes nodes() {
        return nodes;
    }

    /** Whether a node is up. */
    public boolean isRunning(int node) {
        SimulatedNode asked = nodes.get(node).node();
        return driven.ask(world -> asked.isRunning());
    }

    /** Virtual time since the nodes were first started. */
    public Duration time() {
        return driven.ask(world -> Duration.ofNanos(world.nanos()));
    }

    /** The seed of all randomness in the cluster. */
    public long seed() {
        return seed;
    }

    /** Stops the cluster. Operations in flight fail, and later ones are refused. */
    @Override
    public void close() {
        driven.close();
    }

    private void await(BooleanSupplier condition, String otherwise) {
        require(driven.drive(condition, MOST_WAIT), otherwise);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise + " (seed " + seed + ", " + time().toMillis() + " ms)");
        }
    }
}
