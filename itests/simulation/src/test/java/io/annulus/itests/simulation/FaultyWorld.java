package io.annulus.itests.simulation;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.StoreClosedException;
import io.annulus.api.storage.Durability;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.FaultPlan;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.history.Mode;
import io.annulus.simulator.workload.WorkloadPlan;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.Upkeep;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Whole nodes with one keyspace, and faults, ring changes and a storage engine that the seed chooses. */
final class FaultyWorld {
    static final String KEYSPACE = WorkloadPlan.keyspaceOf("s-");

    final SimulatedWorld world;
    final SimulatedRandom random;
    final Cluster cluster;
    final List<String> violations = new ArrayList<>();
    private final RunConfig config;
    private final Map<String, Long> destroyedNanos = new HashMap<>();
    private boolean isQuiet;

    /** @param keys gives further configuration keys, with {@code KEYSPACE/} for those of the keyspace */
    FaultyWorld(long seed, Seams seams, Function<SimulatedRandom, Map<String, String>> keys) {
        world = new SimulatedWorld(seed);
        random = world.random().fork("clients");
        int copies = random.nextInt(5) == 0 ? 5 : 3;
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
        FaultPlan faults = List.of(
                        FaultPlan.network(), FaultPlan.process(2), FaultPlan.harmless(2), FaultPlan.all(2, 1))
                .get(random.nextInt(4))
                .every(Duration.ofMillis(random.between(200, 1_200)));
        RingLife ring = random.nextInt(3) == 0 ? RingLife.CHANGING : RingLife.HEALING;
        config = new RunConfig(
                seed,
                copies + random.nextInt(2),
                plan,
                Duration.ofSeconds(5),
                faults,
                random.nextInt(8) == 0 ? StoreKind.LSM : StoreKind.MAP,
                ring,
                Duration.ZERO,
                seams);
        Configuration configuration = KeyspaceValues.withKeyspaces(
                Configuration.EMPTY, List.of(KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, copies)));
        for (Map.Entry<String, String> key : new TreeMap<>(keys.apply(random)).entrySet()) {
            configuration = configuration.with(
                    key.getKey().replace("KEYSPACE", "annulus.keyspace-" + KEYSPACE), key.getValue());
        }
        cluster = new Cluster(
                world, config, configuration, new Upkeep(RepairConfig.defaults(), TombstoneConfig.defaults(), 2));
        if (!world.runUntil(cluster::isWhole, Duration.ofMinutes(2))) {
            throw new IllegalStateException("No ring was formed.");
        }
    }

    /** Runs the clients under faults and ring changes, and then ends those. */
    void runFaults() {
        RandomFaults faults = new RandomFaults(world, world.nodes(), config.faults(), incident -> {
            if (incident.kind().equals("records destroyed")) {
                destroyedNanos.put(incident.node(), incident.nanos());
            }
        });
        Optional<Reshaping> reshaping = Optional.of(config.ring())
                .filter(RingLife.CHANGING::equals)
                .map(any -> new Reshaping(world, cluster, config.workload(), false));
        world.runFor(config.duration());
        reshaping.ifPresent(Reshaping::end);
        faults.end();
        cluster.restartUnserving();
        reshaping.ifPresent(Reshaping::letGoOn);
        isQuiet = true;
    }

    /** Whether every node that acknowledged a write has had records destroyed since, so that no guarantee covers the write. */
    boolean mayBeLost(Receipt receipt, long startNanos) {
        return receipt.replicas().stream()
                .filter(ReplicaAnswer::isDone)
                .allMatch(holder -> destroyedNanos.getOrDefault(holder.node(), -1L) >= startNanos);
    }

    /** Whether the faults are over. */
    boolean isQuiet() {
        return isQuiet;
    }

    /** Runs a step again and again. Failures are expected. An operation on a node that crashes never completes, so the client goes on without it. */
    void repeat(int mostThinkMillis, Supplier<CompletionStage<?>> step) {
        boolean[] hasEnded = {false};
        Runnable next = () -> {
            if (!hasEnded[0]) {
                hasEnded[0] = true;
                world.after(
                        Duration.ofMillis(1 + random.nextInt(mostThinkMillis)), () -> repeat(mostThinkMillis, step));
            }
        };
        world.after(Duration.ofSeconds(1), next);
        step.get().whenComplete((result, failure) -> {
            if (failure != null
                    && !(failure instanceof AnnulusException)
                    && !(failure.getCause() instanceof AnnulusException)) {
                violations.add("an operation failed with " + failure);
            }
            next.run();
        });
    }

    String anyName() {
        return cluster.names().get(random.nextInt(cluster.names().size()));
    }

    <T> CompletionStage<T> onAnyNode(Function<Keyspace, CompletionStage<T>> operation) {
        return cluster.keyspace(anyName(), KEYSPACE)
                .map(operation)
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new StoreClosedException("The node is down.", Receipt.none(0))));
    }

    /** The result, or empty after a failure. */
    <T> Optional<T> await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.exceptionally(failure -> null).toCompletableFuture();
        world.runUntil(future::isDone, Duration.ofSeconds(10));
        return Optional.ofNullable(future.getNow(null));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
