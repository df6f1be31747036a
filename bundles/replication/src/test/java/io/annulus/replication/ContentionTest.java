package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.LimitExceededException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.simulator.workload.HotKeyCallers;
import io.annulus.simulator.workload.HotKeyCallers.Kind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One causal key that more nodes change than it may have siblings. */
class ContentionTest {

    private static final byte[] KEY = bytes("key");
    private static final int NODES = 24;

    private final Cluster cluster = Cluster.of(NODES, KeyspaceMode.CAUSAL);
    private final Host host = cluster.owner(KEY, 0);
    private final Keyspace keyspace = host.keyspace();
    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void noIncrementIsRefusedOrMiscounted() {
        changeFromAllNodes(Kind.COUNTER);
    }

    @Test
    void noUpdateIsRefusedOrLost() {
        changeFromAllNodes(Kind.UPDATE);
    }

    @Test
    void anUpdateThatIsAlwaysCrowdedOutFailsAfterItsTimeout() {
        long start = cluster.world.nanos();

        cluster.failure(LimitExceededException.class, keyspace.update(KEY, values -> {
            keyspace.put(KEY, bytes("x"), WriteOptions.replacing(storedContext()));
            IntStream.range(1, cluster.settings.maxSiblings()).forEach(i -> keyspace.put(KEY, bytes("x")));
            return Optional.of(bytes("a"));
        }));

        assertEquals(1_100, (cluster.world.nanos() - start) / 1e6, 100);
        cluster.settle();
    }

    @Test
    void anUpdateWhoseLastTryIsDiscardedRunsOnceMore() {
        cluster.await(keyspace.put(KEY, bytes("-")));
        keyspace.update(KEY, values -> Optional.of(bytes("first")));
        keyspace.update(KEY, this::disturb);
        CompletionStage<WriteResult> update = keyspace.update(KEY, values -> {
            if (calls.incrementAndGet() == 4) {
                throw new ArithmeticException("on a value that was not stored");
            }
            return Optional.of(bytes("try" + calls));
        });

        cluster.await(update);
        cluster.settle();
        assertEquals(List.of("try5"), cluster.heldValues(host, KEY));
    }

    @Test
    void closingTheNodeEndsAnUpdateAtEveryMomentOfItsPauses() {
        for (int millis = 0; millis < NODES / 2; millis++) {
            Host closing = cluster.owner(KEY, NODES - 1 - millis);
            CompletionStage<WriteResult> update = closing.keyspace().update(KEY, this::disturb);
            cluster.runMillis(3L * millis);
            closing.node.run(closing.replication::close);
            cluster.runMillis(1);
            assertTrue(update.toCompletableFuture().isDone());
        }
    }

    private Optional<byte[]> disturb(List<byte[]> values) {
        keyspace.put(KEY, bytes("x"));
        return Optional.of(bytes("a"));
    }

    private Context storedContext() {
        return cluster.held(host, KEY)
                .map(Cluster.FORMAT::contextOf)
                .map(Context::of)
                .orElse(Context.NONE);
    }

    private void changeFromAllNodes(Kind kind) {
        HotKeyCallers callers = new HotKeyCallers(
                kind,
                KEY,
                IntStream.range(0, NODES)
                        .mapToObj(i -> cluster.host(i).keyspace())
                        .toList(),
                4);
        cluster.runMillis(500);
        long counted = cluster.await(callers.stop());

        assertEquals(List.of(), callers.failures());
        assertEquals(callers.acknowledged(), counted);
        assertTrue(counted > 4 * NODES, counted + " changes");
        cluster.settle();
    }
}
