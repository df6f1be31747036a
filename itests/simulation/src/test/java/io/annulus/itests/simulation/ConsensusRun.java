package io.annulus.itests.simulation;

import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.storage.Durability;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.FaultPlan;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.history.Mode;
import io.annulus.simulator.workload.WorkloadPlan;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.Upkeep;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of clients on a linearizable keyspace, under all faults and with ring changes and tombstone purge. In long runs the clients leave
 * their keys alone for a while, so that deleted ones are purged before they are used again.
 */
final class ConsensusRun {
    private static final String KEYSPACE = WorkloadPlan.keyspaceOf("l-");
    private static final int KEYS = 3;
    private static final int CLIENTS = 4;
    private static final int CONTENDERS = 2;
    private static final Duration LEASE = Duration.ofMillis(400);
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final Duration PHASE = Duration.ofSeconds(3);
    private static final Duration REST = Duration.ofSeconds(14);
    private static final TombstoneConfig TOMBSTONES = new TombstoneConfig(6_000, 4_500, 3_000);

    private final SimulatedWorld world;
    private final SimulatedRandom random;
    private final RunConfig config;
    private final Cluster cluster;
    private final List<ConditionalHistory> histories =
            Stream.generate(ConditionalHistory::new).limit(KEYS).toList();
    private final List<String> violations = new ArrayList<>();
    private final boolean purges;
    private boolean isResting;
    private long lastValue;

    private long greatestToken;

    /** @param completed operations with a result */
    record Result(List<String> violations, long completed, long purged) {}

    private ConsensusRun(long seed, Seams seams) {
        world = new SimulatedWorld(seed);
        random = world.random().fork("consensus");
        purges = random.nextInt(3) == 0;
        int copies = random.nextInt(5) == 0 ? 5 : 3;
        WorkloadPlan plan = new WorkloadPlan(
                EnumSet.of(Mode.LWW),
                copies,
                copies / 2 + 1,
                copies / 2 + 1,
                1,
                1,
                64,
                PHASE,
                Durability.SYNCED,
                false);
        FaultPlan faults = List.of(
                        FaultPlan.network(),
                        FaultPlan.process(2),
                        FaultPlan.harmless(2),
                        FaultPlan.all(2, 1),
                        FaultPlan.all(2, 1))
                .get(random.nextInt(5))
                .every(Duration.ofMillis(random.between(200, 1_200)));
        RingLife ring =
                List.of(RingLife.STILL, RingLife.HEALING, RingLife.CHANGING).get(random.nextInt(3));
        config = new RunConfig(
                seed,
                copies + random.nextInt(2),
                plan,
                PHASE,
                faults,
                random.nextInt(4) == 0 ? StoreKind.LSM : StoreKind.MAP,
                ring,
                Duration.ofSeconds(5),
                seams);
        Upkeep upkeep = new Upkeep(
                RepairConfig.defaults().comparingIn(5),
                purges ? TOMBSTONES : TombstoneConfig.defaults(),
                ring == RingLife.HEALING ? 2 : 0);
        cluster = new Cluster(world, config, List.of(KeyspaceSettings.ofLinearizable(KEYSPACE, copies)), upkeep);
    }

    static Result of(long seed, Seams seams) {
        return new ConsensusRun(seed, seams).run();
    }

    private Result run() {
        if (!world.runUntil(cluster::allServe, Duration.ofMinutes(2))) {
            return new Result(List.of("no ring was formed"), 0, 0);
        }
        IntStream.range(0, CLIENTS).forEach(any -> new Client().next());
        IntStream.range(0, CONTENDERS).forEach(any -> contend());
        RandomFaults faults = new RandomFaults(world, world.nodes(), config.faults(), incident -> {});
        Optional<Reshaping> reshaping = Optional.of(config.ring())
                .filter(RingLife.CHANGING::equals)
                .map(any -> new Reshaping(world, cluster, config.workload(), false));
        world.runFor(PHASE.multipliedBy(2));
        reshaping.ifPresent(Reshaping::end);
        faults.end();
        cluster.restartUnserving();
        isResting = true;
        world.runFor(purges ? REST : Duration.ZERO);
        isResting = false;
        world.runFor(PHASE.dividedBy(2));
        histories.forEach(history -> violations.addAll(history.violations()));
        long purged = cluster.running().stream()
                .flatMap(node -> node.annulus().stream())
                .mapToLong(annulus -> annulus.tombstones().forgotten())
                .sum();
        return new Result(
                violations,
                histories.stream().mapToLong(ConditionalHistory::completed).sum(),
                purged);
    }

    /** Every lease must have a greater token than all that were granted before it was asked for. Holders renew, release or just stop. */
    private void contend() {
        world.after(LEASE.multipliedBy(2), this::contend);
        long earlier = greatestToken;
        anyNode().filter(any -> !isResting).ifPresent(keyspace -> keyspace.leases()
                .acquire("job", "client", LEASE, LEASE.multipliedBy(2))
                .thenAccept(granted -> granted.ifPresent(lease -> {
                    if (lease.token() <= earlier) {
                        violations.add("a lease got token " + lease.token() + " after token " + earlier);
                    }
                    greatestToken = Math.max(greatestToken, lease.token());
                    if (random.nextInt(2) == 0) {
                        lease.renew().thenRun(lease::release);
                    }
                })));
    }

    private Optional<Keyspace> anyNode() {
        List<String> names = cluster.names();
        return cluster.keyspace(names.get(random.nextInt(names.size())), KEYSPACE);
    }

    private static Optional<byte[]> bytesOf(long value) {
        return Optional.of(ByteBuffer.allocate(Long.BYTES).putLong(value).array())
                .filter(any -> value != ConditionalHistory.ABSENT);
    }

    private static long valueOf(Optional<byte[]> bytes) {
        return bytes.map(value -> ByteBuffer.wrap(value).getLong()).orElse(ConditionalHistory.ABSENT);
    }

    /** Makes one call at a time, with conditions from what it saw last. A call on a node that crashes never ends, so it goes on without it. */
    private final class Client {
        private final long[] values = new long[KEYS];
        private final long[] versions = new long[KEYS];

        void next() {
            boolean[] hasEnded = {false};
            Runnable goOn = () -> {
                if (!hasEnded[0]) {
                    hasEnded[0] = true;
                    world.after(Duration.ofMillis(random.nextInt(3) == 0 ? 1 : random.nextInt(120)), this::next);
                }
            };
            Optional<Keyspace> keyspace = anyNode().filter(any -> !isResting);
            if (keyspace.isEmpty()) {
                goOn.run();
                return;
            }
            world.after(Duration.ofMillis(TIMEOUT_MILLIS), goOn);
            int key = random.nextInt(KEYS);
            (random.nextInt(4) == 0 ? read(keyspace.get(), key) : write(keyspace.get(), key))
                    .whenComplete((done, failure) -> {
                        if (failure != null && !(failure.getCause() instanceof AnnulusException)) {
                            violations.add("an operation failed with " + failure);
                        }
                        goOn.run();
                    });
        }

        private CompletionStage<Void> read(Keyspace keyspace, int key) {
            ConditionalHistory history = histories.get(key);
            ConditionalHistory.Call call = history.begin(ConditionalHistory.ANY, ++lastValue);
            return keyspace.get(new byte[] {(byte) key}, ReadOptions.defaults().withTimeoutMillis(TIMEOUT_MILLIS))
                    .thenAccept(found -> {
                        values[key] = valueOf(found.value());
                        versions[key] = found instanceof ReadResult.Found value
                                ? value.siblings().get(0).dot().sequence()
                                : 0;
                        history.saw(call, values[key], versions[key]);
                    });
        }

        private CompletionStage<Void> write(Keyspace keyspace, int key) {
            ConditionalHistory history = histories.get(key);
            byte[] name = {(byte) key};
            long value = random.nextInt(5) == 0 ? ConditionalHistory.ABSENT : ++lastValue;
            boolean isConditional = random.nextInt(4) > 0;
            Expected expected = random.nextInt(2) == 0
                    ? Expected.version(versions[key])
                    : bytesOf(values[key]).map(Expected::value).orElse(Expected.absent());
            ConditionalHistory.Call call = history.begin(isConditional ? values[key] : ConditionalHistory.ANY, value);
            long earlierVersion = history.latestVersion();
            WriteOptions plain = WriteOptions.defaults().withTimeoutMillis(TIMEOUT_MILLIS);
            WriteOptions options = random.nextInt(2) == 0 ? plain : plain.withWriteId(keyspace.newWriteId(name));
            Function<Keyspace, CompletionStage<ConditionalResult>> attempt = node -> isConditional
                    ? node.compareAndSet(name, expected, bytesOf(value), options)
                    : bytesOf(value)
                            .map(bytes -> node.put(name, bytes, options))
                            .orElseGet(() -> node.delete(name, options))
                            .thenApply(result -> new ConditionalResult(
                                    true, result.dot().sequence(), Optional.empty(), result.receipt()));
            return attempt.apply(keyspace)
                    .exceptionallyCompose(failure -> {
                        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                        if (cause instanceof AnnulusException known
                                && known.effect() == AnnulusException.Effect.NOT_APPLIED) {
                            history.notApplied(call);
                            return CompletableFuture.failedFuture(cause);
                        }
                        return anyNode()
                                .filter(any -> options.writeId().isPresent())
                                .map(attempt)
                                .orElseGet(() -> CompletableFuture.failedFuture(cause));
                    })
                    .thenAccept(result -> {
                        values[key] = result.applied() ? value : valueOf(result.current());
                        versions[key] = values[key] == ConditionalHistory.ABSENT ? 0 : result.version();
                        if (result.applied()) {
                            history.applied(call, result.version(), earlierVersion);
                        } else {
                            history.saw(call, values[key], result.version());
                        }
                    });
        }
    }
}
