package io.annulus.itests.simulation;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One run in which a keyspace of any mode is truncated again and again, under writes, faults and ring changes. */
final class TruncationRun {
    /** @param checked the writes that were acknowledged before a truncation began */
    record Result(List<String> violations, int truncations, int checked) {}

    private final FaultyWorld faulty;
    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> truncated = new TreeSet<>();
    private int written;
    private int truncations;

    private TruncationRun(long seed, Seams seams) {
        faulty = new FaultyWorld(
                seed,
                seams,
                random -> Map.of(
                        "KEYSPACE/mode",
                        List.of("causal", "last-write-wins", "linearizable").get(random.nextInt(3))));
    }

    static Result of(long seed, Seams seams) {
        return new TruncationRun(seed, seams).run();
    }

    private Result run() {
        faulty.repeat(60, () -> faulty.isQuiet() ? new CompletableFuture<>() : write());
        faulty.repeat(3_000, () -> faulty.isQuiet() ? new CompletableFuture<>() : truncate());
        faulty.runFaults();
        faulty.world.runFor(Duration.ofSeconds(25));
        for (SimulatedAnnulus node : faulty.cluster.running()) {
            node.node().run(() -> node.node()
                    .storage()
                    .integrity()
                    .remains(
                            FaultyWorld.KEYSPACE,
                            new Token(0, 0),
                            new Token(-1, -1),
                            Optional.empty(),
                            1_024,
                            Completion.of(
                                    entries -> entries.stream()
                                            .map(entry -> new String(entry.key(), StandardCharsets.UTF_8))
                                            .filter(truncated::contains)
                                            .forEach(key -> faulty.violations.add(
                                                    node.node() + " holds the truncated key " + key)),
                                    failure -> faulty.violations.add(node.node() + " cannot be read: " + failure))));
            node.annulus().orElseThrow().problems().stream()
                    .filter(problem -> problem.contains("truncated"))
                    .forEach(faulty.violations::add);
        }
        faulty.world.runFor(Duration.ofSeconds(1));
        return new Result(faulty.violations, truncations, truncated.size());
    }

    private CompletionStage<?> write() {
        String key = "key" + ++written;
        return faulty.onAnyNode(keyspace -> keyspace.put(
                        FaultyWorld.bytes(key),
                        new byte[1],
                        (keyspace.settings().linearizable()
                                        ? WriteOptions.defaults()
                                        : WriteOptions.acks(1).withSloppy(true))
                                .withTimeoutMillis(800)))
                .thenRun(() -> acknowledged.add(key));
    }

    /** A refusal, as during a topology change, is expected. */
    private CompletionStage<?> truncate() {
        Set<String> before = Set.copyOf(acknowledged);
        List<SimulatedAnnulus> running = faulty.cluster.running();
        return running.stream()
                .skip(faulty.random.nextInt(running.size() + 1))
                .findFirst()
                .flatMap(SimulatedAnnulus::annulus)
                .<CompletionStage<?>>map(
                        annulus -> annulus.truncate(FaultyWorld.KEYSPACE).handle((behind, failure) -> {
                            truncations += failure == null ? 1 : 0;
                            return failure == null && truncated.addAll(before);
                        }))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }
}
