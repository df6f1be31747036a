package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.Operation;
import io.annulus.api.ReadResult;
import io.annulus.api.admin.Problem;
import io.annulus.spi.loop.Delays;
import io.annulus.spi.loop.SlowRequest;
import io.annulus.spi.loop.Wait;
import io.annulus.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with the threads of a machine with many cores. */
@Tag("slow")
@Timeout(120)
final class ThreadedNodeTest {

    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    @TempDir
    Path directory;

    @Test
    void aBurstUsesTheThreadsAndTheyEndWithTheNode() throws Exception {
        Set<Thread> before = LoneNode.threads();
        try (AnnulusNode node = start()) {
            Keyspace keyspace = node.keyspace("default");
            List<CompletionStage<?>> puts = new ArrayList<>();
            LoneNode.whileLoopWaits(node, () -> {
                for (byte key = 0; key < 100; key++) {
                    puts.add(keyspace.put(new byte[] {key}, new byte[] {key}));
                }
            });
            puts.forEach(put -> put.toCompletableFuture().join());

            for (byte key = 0; key < 100; key++) {
                ReadResult read =
                        keyspace.get(new byte[] {key}).toCompletableFuture().join();
                assertArrayEquals(new byte[] {key}, read.value().orElseThrow());
            }
            assertTrue(namesSince(before).containsAll(Set.of("kv-network", "kv-store-lookup-1")));
        }
        assertFalse(namesSince(before).contains("kv-network"));
    }

    @Test
    void aNodeWhoseNetworkThreadHasDiedSaysSo() throws Exception {
        try (AnnulusNode node = start()) {
            NodeRuntime runtime = LoneNode.runtimeOf(node);
            runtime.networkLoop().execute(() -> {
                throw new OutOfMemoryError("of a test");
            });
            while (runtime.networkLoop().fault().isEmpty()) {
                Thread.onSpinWait();
            }

            assertFalse(node.annulus().status().serving());
            assertTrue(node.annulus().diagnose().stream()
                    .anyMatch(problem -> problem.kind().equals(Problem.TRANSPORT)
                            && problem.impact() == Problem.Impact.NEEDS_RESTART));
        }
    }

    @Test
    void aRequestThatWaitedForTheLoopIsAmongTheSlowest() throws Exception {
        try (AnnulusNode node = start()) {
            Delays delays = LoneNode.runtimeOf(node).loop().delays();
            LoneNode.whileLoopWaits(node, () -> {
                node.keyspace("default").put(LoneNode.KEY, LoneNode.KEY);
                for (long end = System.nanoTime() + STALL_NANOS; System.nanoTime() - end < 0; ) {
                    Thread.onSpinWait();
                }
            });
            while (delays.slowest().isEmpty()) {
                Thread.onSpinWait();
            }

            SlowRequest slow = delays.slowest().get(0);
            assertEquals(List.of("default", Operation.PUT), List.of(slow.keyspace(), slow.operation()));
            long beforeItsStart = Stream.of(Wait.QUEUE, Wait.CORE, Wait.COLLECTION)
                    .mapToLong(kind -> slow.waitNanos().getOrDefault(kind, 0L))
                    .sum();
            assertTrue(beforeItsStart >= STALL_NANOS, slow::toString);
        }
    }

    private AnnulusNode start() throws Exception {
        return LoneNode.serving(
                LoneNode.config(directory).with("network.thread", "true").with("lookup.threads", "1"));
    }

    private static Set<String> namesSince(Set<Thread> before) {
        return LoneNode.threads().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                .collect(Collectors.toSet());
    }
}
