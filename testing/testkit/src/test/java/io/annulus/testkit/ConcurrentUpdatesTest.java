package io.annulus.testkit;

import static io.annulus.testkit.Stages.await;
import static io.annulus.testkit.Stages.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bursts of updates add their numbers to one set through four nodes, of which three own the key, while nodes crash and
 * are cut off. {@code -Dannulus.update.seeds=N} runs more seeds.
 */
class ConcurrentUpdatesTest {

    private static final int NODES = 4;
    private static final int BURSTS = 30;
    private static final byte[] KEY = bytes("key");
    private static final KeyspaceSettings SETS = KeyspaceSettings.of("sets", KeyspaceMode.CAUSAL, 3);
    private static final WriteOptions STRICT = WriteOptions.quorum().withSloppy(false);

    private final List<CompletableFuture<WriteResult>> stages = new ArrayList<>();
    private final List<Integer> calls = new ArrayList<>();
    private final BitSet acknowledged = new BitSet();

    /** The updates whose function missed an update that was acknowledged before their call. */
    private final BitSet stale = new BitSet();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("annulus.update.seeds", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noAcknowledgedUpdateIsLostAndNoRefusedOneAppears(long seed) {
        try (TestCluster cluster = TestCluster.start(NODES, List.of(SETS), seed)) {
            Random random = new Random(seed);
            for (int burst = 0; burst < BURSTS; burst++) {
                int node = 1 + random.nextInt(NODES);
                for (int left = 1 + random.nextInt(8); left > 0; left--) {
                    update(cluster, node, random.nextInt(10) == 0);
                }
                cluster.advance(Duration.ofNanos(random.nextInt(random.nextInt(4) == 0 ? 150_000_000 : 8_000_000)));
                injectFault(cluster, random);
            }
            recover(cluster);
            CompletableFuture<?>[] all = stages.toArray(CompletableFuture<?>[]::new);
            for (int second = 0; second < 60 && !CompletableFuture.allOf(all).isDone(); second++) {
                cluster.advance(Duration.ofSeconds(1));
            }
            cluster.awaitAllUp();
            check(union(
                    await(cluster.keyspace("sets").get(KEY, ReadOptions.all())).values()));
        }
    }

    /** @param rejectsOdd whether the function throws when the set has an odd size */
    private void update(TestCluster cluster, int node, boolean rejectsOdd) {
        int number = stages.size();
        BitSet before = (BitSet) acknowledged.clone();
        calls.add(0);
        CompletableFuture<WriteResult> stage = cluster.keyspace("sets", node)
                .update(
                        KEY,
                        values -> {
                            calls.set(number, calls.get(number) + 1);
                            BitSet set = union(values);
                            if (before.stream().anyMatch(earlier -> !set.get(earlier))) {
                                stale.set(number);
                            }
                            if (rejectsOdd && set.cardinality() % 2 == 1) {
                                throw new ArithmeticException("odd");
                            }
                            set.set(number);
                            return Optional.of(set.toByteArray());
                        },
                        ReadOptions.quorum(),
                        STRICT)
                .toCompletableFuture();
        stage.thenRun(() -> acknowledged.set(number));
        stages.add(stage);
    }

    private static void injectFault(TestCluster cluster, Random random) {
        int node = 1 + random.nextInt(NODES);
        int choice = random.nextInt(12);
        if (choice < 4) {
            recover(cluster);
        }
        if (choice == 0) {
            cluster.crash(node);
        } else if (choice == 1) {
            cluster.isolate(node);
        }
    }

    private static void recover(TestCluster cluster) {
        cluster.heal();
        for (int node = 1; node <= NODES; node++) {
            if (!cluster.isRunning(node)) {
                cluster.restart(node);
            }
        }
    }

    private void check(BitSet stored) {
        for (int i = 0; i < stages.size(); i++) {
            assertTrue(stages.get(i).isDone(), "update " + i + " did not complete");
            assertTrue(calls.get(i) <= 4, "update " + i + " was tried " + calls.get(i) + " times");
            Throwable failure = stages.get(i).handle((result, cause) -> cause).join();
            if (failure == null) {
                assertTrue(stored.get(i), "update " + i + " was lost");
            } else if (!(failure instanceof ArithmeticException)
                    && assertInstanceOf(AnnulusException.class, failure).effect() == Effect.NOT_APPLIED) {
                assertFalse(stored.get(i), "update " + i + " was applied after " + failure);
            }
        }
        assertEquals(new BitSet(), stale, "updates that read stale values");
        long writes = acknowledged.stream()
                .mapToObj(i -> stages.get(i).join().dot())
                .distinct()
                .count();
        assertTrue(writes < acknowledged.cardinality(), "no updates were combined");
    }

    private static BitSet union(List<byte[]> values) {
        BitSet union = new BitSet();
        values.forEach(value -> union.or(BitSet.valueOf(value)));
        return union;
    }
}
