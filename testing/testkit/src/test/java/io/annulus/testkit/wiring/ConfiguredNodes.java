package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.support.config.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Whole simulated nodes, numbered from 1, whose operator edits their files. A file of the keyspace {@value #NAME} is given as
 * {@code key=value} with spaces between; an empty text means that the node has none.
 */
final class ConfiguredNodes {

    static final String NAME = "jobs";
    static final int KEYS = 40;

    private static final Duration LIMIT = Duration.ofSeconds(120);

    final SimulatedWorld world = new SimulatedWorld(Long.getLong("annulus.seed", 1));
    private final List<SimulatedAnnulus> nodes = new ArrayList<>();
    private int level;

    private final Seams seams = new Seams() {
        @Override
        public int featureLevel(SimulatedNode node, int highest) {
            return level;
        }
    };

    /** Founders with these files. */
    ConfiguredNodes(String... files) {
        this(FeatureLevel.highest(), TombstoneConfig.defaults(), 0, files);
    }

    /** @param spares how many of the last nodes are no members */
    ConfiguredNodes(int level, TombstoneConfig tombstones, int spares, String... files) {
        this.level = level;
        for (SimulatedNode node : world.addRing("n", files.length - spares, spares)) {
            nodes.add(new SimulatedAnnulus(node, wiring(files[nodes.size()]), seams, upkeep(tombstones)));
        }
        awaitAllUp();
    }

    private static Wiring wiring(String file) {
        Configuration configuration = Configuration.EMPTY;
        for (String setting : file.isEmpty() ? new String[0] : file.split(" ")) {
            String[] parts = setting.split("=");
            configuration = configuration.with("annulus.keyspace-" + NAME + "/" + parts[0], parts[1]);
        }
        return new Wiring(configuration, List.of(), List.of());
    }

    private static Upkeep upkeep(TombstoneConfig tombstones) {
        return new Upkeep(Upkeep.USUAL.repair(), tombstones, 0);
    }

    /** Gives a node another file for its next start. */
    void configure(int number, String file) {
        at(number).configure(wiring(file), Upkeep.USUAL);
    }

    /** Restarts some nodes with another file, one after the other. */
    void edit(String file, int... numbers) {
        edit(file, TombstoneConfig.defaults(), numbers);
    }

    void edit(String file, TombstoneConfig tombstones, int... numbers) {
        for (int number : numbers) {
            at(number).configure(wiring(file), upkeep(tombstones));
            if (node(number).isRunning()) {
                node(number).stop();
            }
            node(number).restart();
            awaitAllUp();
        }
    }

    /** Restarts every node with the newest version and the files that it has, and raises the feature level. */
    void upgrade() {
        level = FeatureLevel.highest();
        for (SimulatedAnnulus node : nodes) {
            node.node().stop();
            node.node().restart();
            awaitAllUp();
        }
        await(at(1).topology().orElseThrow().commitUpgrade());
    }

    void commit(RingChange change) {
        await(at(1).topology().orElseThrow().add(change));
        await(at(1).topology().orElseThrow().commit(true));
        untilAll(number -> ring(number).movement().isEmpty() && ring(number).epoch() == ring(1).epoch());
    }

    SimulatedAnnulus at(int number) {
        return nodes.get(number - 1);
    }

    SimulatedNode node(int number) {
        return at(number).node();
    }

    Annulus annulus(int number) {
        return at(number).annulus().orElseThrow();
    }

    Ring ring(int number) {
        return annulus(number).ring().ring().orElseThrow();
    }

    Keyspace keyspace(int number) {
        return at(number).keyspace(NAME).orElseThrow();
    }

    /** The messages of a node's problems with definitions. */
    List<String> problems(int number) {
        return annulus(number).diagnose().stream()
                .filter(problem -> problem.kind().equals("definition"))
                .map(Problem::message)
                .toList();
    }

    List<Integer> withProblems() {
        return running().filter(number -> !problems(number).isEmpty()).boxed().toList();
    }

    void putAll(int number) {
        IntStream.range(0, KEYS).forEach(i -> await(keyspace(number).put(bytes("k" + i), bytes("v" + i))));
    }

    /** Every running node reads all that {@link #putAll} wrote. */
    void assertAllPresent() {
        running().forEach(number -> IntStream.range(0, KEYS)
                .forEach(i -> assertEquals(
                        "v" + i,
                        await(keyspace(number).get(bytes("k" + i), ReadOptions.defaults()))
                                .value()
                                .map(value -> new String(value, UTF_8))
                                .orElse("absent"),
                        "through node " + number)));
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private IntStream running() {
        return IntStream.rangeClosed(1, nodes.size())
                .filter(number -> node(number).isRunning());
    }

    void awaitAllUp() {
        untilAll(number -> at(number).serves()
                && !at(number).isCheckingDirectory()
                && annulus(number).status().membersUp() >= running().count());
    }

    void untilAll(IntPredicate condition) {
        until(() -> running().allMatch(condition));
    }

    void until(BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, LIMIT), "not within " + LIMIT + ", seed " + world.seed());
    }

    void seconds(int seconds) {
        world.runFor(Duration.ofSeconds(seconds));
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        until(future::isDone);
        return future.join();
    }

    String refusal(CompletionStage<?> stage) {
        return assertThrows(CompletionException.class, () -> await(stage))
                .getCause()
                .getMessage();
    }
}
