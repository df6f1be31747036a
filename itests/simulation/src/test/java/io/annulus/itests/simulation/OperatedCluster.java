package io.annulus.itests.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.repair.Repairs;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.ring.Topology;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.api.storage.Job;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.storage.testkit.LsmStore;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Upkeep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Whole simulated nodes n1, n2 and so on with one keyspace of three copies, for tests that play the operator. */
final class OperatedCluster {

    static final String KEYSPACE = "default";

    private static final Duration LIMIT = Duration.ofSeconds(300);
    private static final Duration STEP = Duration.ofMillis(20);

    final SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));

    private final List<SimulatedAnnulus> nodes = new ArrayList<>();
    private final int founders;
    private final Seams seams;
    private final Upkeep upkeep;
    private final IntFunction<KeyspaceSettings> settings;

    OperatedCluster(StoreKind store, int founders) {
        this(store, founders, Seams.NONE, Upkeep.USUAL);
    }

    OperatedCluster(StoreKind store, int founders, Seams seams, Upkeep upkeep) {
        this(store, founders, seams, upkeep, copies -> KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, copies));
    }

    /** @param settings gives the keyspace for an N */
    OperatedCluster(StoreKind store, int founders, Seams seams, Upkeep upkeep, IntFunction<KeyspaceSettings> settings) {
        this.settings = settings;
        System.out.println("annulus.seed = " + world.seed());
        store.useIn(world);
        this.founders = founders;
        this.seams = seams;
        this.upkeep = upkeep;
        add(founders);
    }

    /** Starts more nodes, and waits until all see each other. */
    void add(int count) {
        List<Endpoint> seeds = IntStream.rangeClosed(1, founders)
                .mapToObj(SimulatedWorld::endpoint)
                .toList();
        for (int left = count; left > 0; left--) {
            int i = nodes.size() + 1;
            NodeSettings settings = new NodeSettings(
                    id(i), SimulatedWorld.endpoint(i), "r" + i, 100, seeds, Path.of("/simulated/n" + i));
            nodes.add(wire(world.addNode(settings), 3));
        }
        awaitAllUp();
    }

    /** Restarts a node with another N in its configuration. */
    void configureCopies(int i, int copies) {
        node(i).stop();
        nodes.set(i - 1, wire(node(i), copies));
        node(i).restart();
        awaitAllUp();
    }

    private SimulatedAnnulus wire(SimulatedNode node, int copies) {
        return new SimulatedAnnulus(node, List.of(settings.apply(copies)), seams, upkeep);
    }

    static NodeId id(int i) {
        return new NodeId("n" + i);
    }

    static String key(int i) {
        return "key" + i;
    }

    static Token token(String key) {
        return Token.of(key.getBytes(UTF_8));
    }

    SimulatedNode node(int i) {
        return nodes.get(i - 1).node();
    }

    Annulus annulus(int i) {
        return nodes.get(i - 1).annulus().orElseThrow();
    }

    Topology topology(int i) {
        return nodes.get(i - 1).topology().orElseThrow();
    }

    Repairs repairs(int i) {
        return nodes.get(i - 1).repairs().orElseThrow();
    }

    Keyspace keyspace(int i) {
        return nodes.get(i - 1).keyspace(KEYSPACE).orElseThrow();
    }

    SimulatedFiles files(int i) {
        return ((LsmStore) node(i).store()).files();
    }

    boolean isInternal(int i, String path) {
        return ((LsmStore) node(i).store()).isInternal(path);
    }

    Ring ring(int i) {
        return annulus(i).ring().ring().orElseThrow();
    }

    /** The numbers of the running nodes. */
    List<Integer> running() {
        return IntStream.rangeClosed(1, nodes.size())
                .filter(i -> node(i).isRunning())
                .boxed()
                .toList();
    }

    RingMember member(int i) {
        NodeSettings settings = node(i).settings();
        return new RingMember(
                id(i), settings.endpoint(), node(i).storage().identity().storeId(), settings.rack(), 100);
    }

    boolean owns(int i, String key) {
        return ring(i).replicas(token(key), keyspace(i).settings()).read().isOwner(id(i));
    }

    /** Commits changes at n1, and waits until they have begun. */
    void commit(RingChange... changes) {
        for (RingChange change : changes) {
            await(topology(1).add(change));
        }
        await(topology(1).commit(true));
    }

    /** Commits changes, and waits for their end. */
    void change(RingChange... changes) {
        commit(changes);
        awaitSettled();
    }

    void restart(int i) {
        node(i).crash();
        node(i).restart();
        awaitAllUp();
    }

    void awaitAllUp() {
        until("all nodes to meet", () -> running().stream()
                .allMatch(i -> nodes.get(i - 1).serves()
                        && nodes.get(i - 1).keyspace(KEYSPACE).isPresent()
                        && annulus(i).status().membersUp() == running().size()));
    }

    void awaitSettled() {
        until("the ring to settle", () -> running().stream()
                .allMatch(i -> ring(i).movement().isEmpty() && ring(i).epoch() == ring(1).epoch()));
    }

    void until(String what, BooleanSupplier condition) {
        long end = world.nanos() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(world.nanos() < end, "waited in vain for " + what);
            world.runFor(STEP);
        }
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertTrue(world.runUntil(future::isDone, LIMIT), "no answer");
        return future.join();
    }

    /** Makes a call on a node's loop, and waits for its completion. */
    <T> T call(int i, Consumer<Completion<T>> call) {
        CompletableFuture<T> done = new CompletableFuture<>();
        node(i).run(() -> call.accept(Completion.of(done::complete, done::completeExceptionally)));
        return await(done);
    }

    /** Writes keys to all owners; each value is its key, padded with bytes that do not compress. */
    void fill(int count, int paddingBytes) {
        for (int i = 0; i < count; i++) {
            byte[] padding = new byte[paddingBytes];
            new Random(i).nextBytes(padding);
            byte[] value = (key(i) + "|" + Base64.getEncoder().encodeToString(padding)).getBytes(UTF_8);
            await(keyspace(1).put(key(i).getBytes(UTF_8), value, WriteOptions.all()));
        }
        flush();
    }

    void flush() {
        running().forEach(i -> this.<Job>call(i, node(i).storage().flushNow()::onEnd));
    }

    WriteResult put(int i, String key, WriteOptions options) {
        return await(keyspace(i).put(key.getBytes(UTF_8), (key + "|").getBytes(UTF_8), options));
    }

    ReadResult get(int i, String key, ReadOptions options) {
        return await(keyspace(i).get(key.getBytes(UTF_8), options));
    }

    /** Asserts that a quorum read finds each key of {@link #fill}. */
    void assertFilled(int i, int count) {
        for (int k = 0; k < count; k++) {
            byte[] value = get(i, key(k), ReadOptions.quorum()).value().orElseThrow();
            assertTrue(new String(value, UTF_8).startsWith(key(k) + "|"), key(k));
        }
    }

    /** The keys that a node stores, whether it owns them or not. */
    Set<String> stored(int i) {
        List<Entry> entries = call(i, done -> node(i).storage()
                .integrity()
                .remains(KEYSPACE, new Token(0, 0), new Token(-1, -1), Optional.empty(), 1024, done));
        return entries.stream()
                .map(entry -> new String(entry.key(), UTF_8))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
