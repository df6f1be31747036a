package io.annulus.itests.scale;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.ring.Topology;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.Stage;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Table;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.testkit.wiring.Wiring;
import io.annulus.versioning.RecordVersioning;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Whole simulated nodes with one keyspace of three replicas. Nodes are numbered from 0. One thread. */
final class ScaleWorld {
    static final String KEYSPACE = "scale";

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration STEP = Duration.ofMillis(100);

    private static final int MOST_SHARED_SEEDS = 200;

    final SimulatedWorld world;
    final List<SimulatedAnnulus> nodes = new ArrayList<>();

    private final Program program;

    /** Makes a node's program. */
    interface Program extends Function<SimulatedNode, SimulatedAnnulus> {}

    ScaleWorld(long seed, int size, StoreKind store, Program program) {
        this(new SimulatedWorld(seed), size, store, program);
    }

    ScaleWorld(SimulatedWorld world, int size, StoreKind store, Program program) {
        this.world = world;
        store.useIn(world);
        this.program = program;
        (size <= MOST_SHARED_SEEDS ? world.addNodes(size) : addWithFewSeeds(size))
                .forEach(node -> nodes.add(program.apply(node)));
        awaitUp();
    }

    /** The ring is the same if only the first node lists all founders. Founders with long lists take most of a minute to form it. */
    private List<SimulatedNode> addWithFewSeeds(int size) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(number -> world.addNode(settings(
                        number,
                        number == 1 ? IntStream.rangeClosed(1, size) : IntStream.of(1, 1 + number / 8, number))))
                .toList();
    }

    private static NodeSettings settings(int number, IntStream seeds) {
        return new NodeSettings(
                new NodeId("n" + number),
                SimulatedWorld.endpoint(number),
                "r" + number,
                100,
                seeds.distinct().mapToObj(SimulatedWorld::endpoint).toList(),
                Path.of("/simulated/n" + number));
    }

    /** Nodes with the default settings, but for the given keys and values. */
    static Program configured(KeyspaceMode mode, Map<String, String> settings) {
        Configuration keys =
                KeyspaceValues.withKeyspaces(Configuration.EMPTY, List.of(KeyspaceSettings.of(KEYSPACE, mode, 3)));
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            keys = keys.with(setting.getKey(), setting.getValue());
        }
        Wiring wiring = new Wiring(keys, List.of(), List.of());
        return node -> new SimulatedAnnulus(node, wiring, Seams.NONE);
    }

    /** Nodes with the default settings, but for repair and purge. */
    static Program with(KeyspaceMode mode, Upkeep upkeep) {
        return node -> new SimulatedAnnulus(node, List.of(KeyspaceSettings.of(KEYSPACE, mode, 3)), Seams.NONE, upkeep);
    }

    /** A key of 16 bytes. */
    static byte[] key(long number) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(Long.BYTES, number).array();
    }

    static byte[] value(long number, int bytes) {
        byte[] value = new byte[bytes];
        new Random(number).nextBytes(value);
        return value;
    }

    SimulatedNode node(int i) {
        return nodes.get(i).node();
    }

    Annulus annulus(int i) {
        return nodes.get(i).annulus().orElseThrow();
    }

    Keyspace keyspace(int i) {
        return nodes.get(i).keyspace(KEYSPACE).orElseThrow();
    }

    /** Starts a node that is no member of the ring, and returns it as the member that it can become. */
    RingMember add() {
        NodeSettings settings = settings(nodes.size() + 1, IntStream.of(1));
        SimulatedNode node = world.addNode(settings);
        nodes.add(program.apply(node));
        return new RingMember(
                settings.node(),
                settings.endpoint(),
                node.storage().identity().storeId(),
                settings.rack(),
                settings.weight());
    }

    /** Waits until the running nodes serve and see each other. */
    void awaitUp() {
        long running = nodes.stream().filter(node -> node.node().isRunning()).count();
        // A status takes time in proportion to the ring, so nodes that have passed are not asked again until all have.
        Deque<SimulatedAnnulus> left = new ArrayDeque<>(nodes);
        Predicate<SimulatedAnnulus> isReady = node -> !node.node().isRunning()
                || node.serves()
                        && node.keyspace(KEYSPACE).isPresent()
                        && node.annulus().orElseThrow().status().membersUp() == running;
        boolean isUp = until(LIMIT, () -> {
            while (!left.isEmpty() && isReady.test(left.getFirst())) {
                left.removeFirst();
            }
            return left.isEmpty() && nodes.stream().allMatch(isReady);
        });
        if (!isUp) {
            throw new IllegalStateException("Not all nodes serve after " + LIMIT + " (seed " + world.seed() + ").");
        }
    }

    /** Runs until a condition holds, which is checked ten times a second. Returns false if the limit passes first. */
    boolean until(Duration limit, BooleanSupplier condition) {
        long end = world.nanos() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.nanos() >= end) {
                return false;
            }
            world.runFor(STEP);
        }
        return true;
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        if (!world.runUntil(future::isDone, LIMIT)) {
            throw new IllegalStateException("No result after " + LIMIT + " (seed " + world.seed() + ").");
        }
        return future.join();
    }

    /** Runs numbered operations, 256 at a time. Throws if one fails. */
    void each(long count, LongFunction<CompletionStage<?>> operation) {
        for (long from = 0; from < count; from += 256) {
            LongStream.range(from, Math.min(count, from + 256))
                    .mapToObj(operation)
                    .toList()
                    .forEach(this::await);
        }
    }

    /** Whether a node's own table has a record of a key. Unlike a read, this repairs nothing. */
    boolean holds(int i, byte[] key) {
        return stored(i, key).isPresent();
    }

    Optional<byte[]> stored(int i, byte[] key) {
        return stored(nodes.get(i), key);
    }

    Optional<byte[]> stored(SimulatedAnnulus holder, byte[] key) {
        CompletableFuture<Optional<byte[]>> found = new CompletableFuture<>();
        Table table = tableOf(holder);
        holder.node()
                .run(() ->
                        table.read(Token.of(key), key, Completion.of(found::complete, found::completeExceptionally)));
        return await(found);
    }

    /** Joins a record into a node's own table. */
    void append(int i, byte[] key, byte[] record) {
        CompletableFuture<Durability> stored = new CompletableFuture<>();
        Table table = tableOf(nodes.get(i));
        node(i).run(() -> table.append(
                Token.of(key), key, record, Completion.of(stored::complete, stored::completeExceptionally)));
        await(stored);
    }

    private static Table tableOf(SimulatedAnnulus holder) {
        return holder.node()
                .storage()
                .openTable(holder.keyspace(KEYSPACE).orElseThrow().settings().table(new RecordVersioning()));
    }

    /** The ring of the first node. */
    Ring ring() {
        return annulus(0).ring().ring().orElseThrow();
    }

    List<Integer> owners(byte[] key) {
        return ring().replicas(Token.of(key), keyspace(0).settings()).read().list().owners().stream()
                .map(owner -> Integer.parseInt(owner.node().name().substring(1)) - 1)
                .toList();
    }

    Topology topology() {
        return nodes.get(0).topology().orElseThrow();
    }

    RingJob commit(RingChange change) {
        await(topology().add(change));
        return await(topology().commit(true));
    }

    /** Commits a change, and waits until all running nodes use the ring that results. */
    void change(RingChange change) {
        commit(change);
        awaitSettled();
    }

    void awaitSettled() {
        BooleanSupplier isSettled = () -> nodes.stream()
                .flatMap(node -> node.annulus().stream())
                .flatMap(annulus -> annulus.ring().ring().stream())
                .allMatch(ring -> ring.movement().isEmpty() && ring.epoch() == ring().epoch());
        if (!until(LIMIT, isSettled)) {
            throw new IllegalStateException("The ring still changes after " + LIMIT + " (seed " + world.seed() + ").");
        }
    }

    /** The bytes that repair has read on a node since it started. */
    long repairReads(int i) {
        return nodes.get(i).repairs().orElseThrow().stages().stream()
                .filter(stage -> stage.name().equals("repair.reads"))
                .mapToLong(Stage::done)
                .sum();
    }

    double seconds(long sinceNanos) {
        return (world.nanos() - sinceNanos) / 1e9;
    }
}
