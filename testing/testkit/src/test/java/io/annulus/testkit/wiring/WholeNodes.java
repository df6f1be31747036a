package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Topology;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.support.config.Configuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Whole simulated nodes, named n1, n2 and so on, as an operator and a client use them. */
final class WholeNodes {

    private static final Duration LIMIT = Duration.ofSeconds(120);

    final SimulatedWorld world;
    private final List<SimulatedAnnulus> nodes = new ArrayList<>();
    private final int founders;
    private final Seams seams;
    private final Upkeep upkeep;

    /** Starts the founders and waits until they serve. */
    WholeNodes(long seed, int founders, Seams seams) {
        this(seed, founders, seams, Upkeep.USUAL);
    }

    WholeNodes(long seed, int founders, Seams seams, Upkeep upkeep) {
        this.upkeep = upkeep;
        this.world = new SimulatedWorld(seed);
        this.founders = founders;
        this.seams = seams;
        IntStream.range(0, founders).forEach(i -> add());
        awaitAllUp();
    }

    /** Starts one more node. */
    void add() {
        add(1);
    }

    void add(int weight) {
        int i = nodes.size() + 1;
        SimulatedNode node = world.addNode(new NodeSettings(
                id(i),
                SimulatedWorld.endpoint(i),
                "r" + i,
                weight,
                IntStream.rangeClosed(1, founders)
                        .mapToObj(founder ->
                                founder < i ? node(founder).settings().endpoint() : SimulatedWorld.endpoint(founder))
                        .toList(),
                Path.of("/simulated/n" + i)));
        nodes.add(new SimulatedAnnulus(
                node, List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)), seams, upkeep));
    }

    /** Restarts a node with only these settings, each as {@code key=value}. */
    void configure(int i, String... settings) {
        Configuration configuration = Configuration.EMPTY;
        for (String setting : settings) {
            configuration = configuration.with(setting.split("=")[0], setting.split("=")[1]);
        }
        node(i).stop();
        nodes.get(i - 1).configure(new Wiring(configuration, List.of(), List.of()), upkeep);
        node(i).restart();
    }

    static NodeId id(int i) {
        return new NodeId("n" + i);
    }

    SimulatedNode node(int i) {
        return nodes.get(i - 1).node();
    }

    boolean serves(int i) {
        return nodes.get(i - 1).serves() && nodes.get(i - 1).keyspace("default").isPresent();
    }

    Annulus annulus(int i) {
        return nodes.get(i - 1).annulus().orElseThrow();
    }

    Topology topology(int i) {
        return nodes.get(i - 1).topology().orElseThrow();
    }

    Keyspace keyspace(int i) {
        return nodes.get(i - 1).keyspace("default").orElseThrow();
    }

    Ring ring(int i) {
        return annulus(i).ring().ring().orElseThrow();
    }

    RingMember member(int i) {
        NodeSettings settings = node(i).settings();
        return new RingMember(
                id(i), settings.endpoint(), node(i).storage().identity().storeId(), settings.rack(), 1);
    }

    /** Waits until all running nodes serve, use one ring at rest and see each other. */
    void awaitAllUp() {
        List<SimulatedAnnulus> running =
                nodes.stream().filter(node -> node.node().isRunning()).toList();
        until(() -> running.stream()
                        .allMatch(node -> node.serves()
                                && node.keyspace("default").isPresent()
                                && node.annulus().orElseThrow().status().membersUp() == running.size()
                                && ringOf(node).movement().isEmpty())
                && running.stream().map(node -> ringOf(node).hash()).distinct().count() == 1);
    }

    private static Ring ringOf(SimulatedAnnulus node) {
        return node.annulus().orElseThrow().ring().ring().orElseThrow();
    }

    void until(BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, LIMIT), "not within " + LIMIT + ", seed " + world.seed());
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        until(future::isDone);
        return future.join();
    }

    /** The message that a call fails with. */
    String refusal(CompletionStage<?> stage) {
        return assertThrows(CompletionException.class, () -> await(stage))
                .getCause()
                .getMessage();
    }

    void put(int i, String key, String value, WriteOptions options) {
        await(keyspace(i).put(key.getBytes(UTF_8), value.getBytes(UTF_8), options));
    }

    String get(int i, String key) {
        ReadResult result = await(keyspace(i).get(key.getBytes(UTF_8), ReadOptions.quorum()));
        return new String(result.value().orElseThrow(), UTF_8);
    }
}
