package io.annulus.itests.simulation;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.Session;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.storage.Durability;
import io.annulus.simulator.FaultPlan;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.simulator.history.Mode;
import io.annulus.simulator.workload.WorkloadPlan;
import io.annulus.testkit.wiring.Seams;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One run that checks causal consistency across keys. Each writer has one key, whose versions it numbers, and may share its session. It reads other keys in its session at
 * R = 1, and writes at W = 1 a value that lists the latest version of every key in its causal past. Readers without a session read one key at a
 * quorum and then all keys at a quorum, and must find at least the listed versions.
 */
final class CausalRun {
    private static final List<String> KEYS = List.of("s-0", "s-1", "l-0", "l-1");
    private static final int READERS = 2;
    private static final int MOST_THINK_MILLIS = 60;
    private static final Duration DURATION = Duration.ofSeconds(5);

    private final SimulatedWorld world;
    private final RunConfig config;
    private final Cluster cluster;
    private final SimulatedRandom random;
    private final List<String> violations = new ArrayList<>();
    private int checks;

    /** @param checks how many reads were compared with a causal past that was not empty */
    record Result(List<String> violations, int checks) {}

    private CausalRun(long seed, Seams seams) {
        world = new SimulatedWorld(seed);
        random = world.random().fork("causal");
        WorkloadPlan plan = new WorkloadPlan(
                EnumSet.of(Mode.SIBLINGS, Mode.LWW),
                3,
                2,
                2,
                1,
                1,
                64,
                Duration.ofMillis(MOST_THINK_MILLIS),
                Durability.SYNCED,
                false);
        FaultPlan faults = List.of(FaultPlan.network(), FaultPlan.process(2), FaultPlan.harmless(2))
                .get(random.nextInt(3))
                .every(Duration.ofMillis(500));
        RingLife ring = random.nextInt(3) == 0 ? RingLife.CHANGING : RingLife.STILL;
        config = new RunConfig(
                seed,
                4,
                plan,
                DURATION,
                faults,
                random.nextInt(8) == 0 ? StoreKind.LSM : StoreKind.MAP,
                ring,
                Duration.ZERO,
                seams);
        cluster = new Cluster(world, config);
    }

    /** @param sessions makes each writer's session */
    static Result of(long seed, Supplier<Session> sessions) {
        return new CausalRun(seed, Seams.NONE).run(sessions, 1);
    }

    /** Each causal session writes two keys, so its own write of one is a cause of its next write of the other. */
    static Result ofSharedSessions(long seed, Seams seams) {
        return new CausalRun(seed, seams).run(Session::causal, 2);
    }

    private Result run(Supplier<Session> sessions, int keysPerSession) {
        if (!world.runUntil(cluster::allServe, Duration.ofMinutes(2))) {
            return new Result(List.of("no ring was formed"), 0);
        }
        int sessionCount = KEYS.size() / keysPerSession;
        for (int first = 0; first < sessionCount; first++) {
            Session session = sessions.get();
            int[] past = new int[KEYS.size()];
            for (int key = first; key < KEYS.size(); key += sessionCount) {
                repeat(new Writer(key, session, past)::step);
            }
        }
        for (int reader = 0; reader < READERS; reader++) {
            repeat(this::check);
        }
        RandomFaults faults = new RandomFaults(world, world.nodes(), config.faults(), incident -> {});
        Optional<Reshaping> reshaping = Optional.of(config.ring())
                .filter(RingLife.CHANGING::equals)
                .map(any -> new Reshaping(world, cluster, config.workload(), false));
        world.runFor(DURATION);
        reshaping.ifPresent(Reshaping::end);
        faults.end();
        return new Result(violations, checks);
    }

    /** Failures are expected under faults. An operation on a node that crashes never completes, so the client goes on without it. */
    private void repeat(Supplier<CompletionStage<?>> step) {
        boolean[] hasEnded = {false};
        Runnable next = () -> {
            if (!hasEnded[0]) {
                hasEnded[0] = true;
                world.after(Duration.ofMillis(1 + random.nextInt(MOST_THINK_MILLIS)), () -> repeat(step));
            }
        };
        world.after(Duration.ofSeconds(1), next);
        step.get().whenComplete((result, failure) -> {
            if (failure != null
                    && !(failure.getCause() instanceof AnnulusException)
                    && !(failure instanceof AnnulusException)) {
                violations.add("an operation failed with " + failure);
            }
            next.run();
        });
    }

    private CompletionStage<?> check() {
        int effect = random.nextInt(KEYS.size());
        return read(effect, ReadOptions.quorum()).thenCompose(seen -> {
            int[] past = pastOf(seen);
            return CompletableFuture.allOf(IntStream.range(0, KEYS.size())
                    .filter(cause -> cause != effect && past[cause] > 0)
                    .mapToObj(cause -> read(cause, ReadOptions.quorum())
                            .thenAccept(found -> compare(effect, past, cause, pastOf(found)[cause]))
                            .toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new));
        });
    }

    private void compare(int effect, int[] past, int cause, int found) {
        checks++;
        if (found < past[cause]) {
            violations.add(KEYS.get(effect) + " follows version " + past[cause] + " of " + KEYS.get(cause)
                    + ", but a later read found version " + found);
        }
    }

    private CompletionStage<ReadResult> read(int key, ReadOptions options) {
        return onAnyNode(key, keyspace -> keyspace.get(bytesOf(key), options));
    }

    private <T> CompletionStage<T> onAnyNode(int key, Function<Keyspace, CompletionStage<T>> operation) {
        List<String> names = cluster.names();
        return cluster.keyspace(names.get(random.nextInt(names.size())), WorkloadPlan.keyspaceOf(KEYS.get(key)))
                .map(operation)
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new StoreClosedException("The node is down.", Receipt.none(0))));
    }

    private static byte[] bytesOf(int key) {
        return KEYS.get(key).getBytes(StandardCharsets.UTF_8);
    }

    /** The latest version of each key that some sibling lists. */
    private static int[] pastOf(ReadResult result) {
        int[] past = new int[KEYS.size()];
        for (byte[] value : result.values()) {
            Arrays.setAll(
                    past, key -> Math.max(past[key], ByteBuffer.wrap(value).getInt(key * Integer.BYTES)));
        }
        return past;
    }

    /** Writes one key. With last-write-wins a write of unknown outcome may later replace its successors, so after one the writer only reads. */
    private final class Writer {
        private final int own;
        private final Session session;
        private final int[] past;
        private Context replaced = Context.NONE;
        private int issued;
        private boolean isInDoubt;

        Writer(int own, Session session, int[] past) {
            this.past = past;
            this.own = own;
            this.session = session;
        }

        CompletionStage<?> step() {
            if (isInDoubt || random.nextInt(2) == 0) {
                return read(random.nextInt(KEYS.size()), ReadOptions.one().withSession(session))
                        .thenAccept(seen -> {
                            int[] its = pastOf(seen);
                            Arrays.setAll(past, key -> Math.max(past[key], its[key]));
                        });
            }
            int version = ++issued;
            ByteBuffer value = ByteBuffer.allocate(KEYS.size() * Integer.BYTES);
            IntStream.range(0, KEYS.size()).forEach(key -> value.putInt(key == own ? version : past[key]));
            WriteOptions options = WriteOptions.acks(1).withContext(replaced).withSession(session);
            isInDoubt = KEYS.get(own).startsWith("l-");
            return onAnyNode(own, keyspace -> keyspace.put(bytesOf(own), value.array(), options))
                    .whenComplete((result, failure) -> {
                        if (failure == null) {
                            past[own] = Math.max(past[own], version);
                            replaced = result.context();
                        }
                        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                        isInDoubt &= cause instanceof AnnulusException known
                                && known.effect() == AnnulusException.Effect.UNKNOWN;
                    });
        }
    }
}
