package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import io.annulus.api.Singleton;
import io.annulus.api.StoreClosedException;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How a lease gets from a dead or stopping node to another. */
class LeaseHandOverTest {
    private static final Duration LEASE = Duration.ofSeconds(8);

    private final SimulatedRing cluster = formed(3);
    private final List<String> calls = new ArrayList<>();

    @Test
    void aTryWithoutAWaitWinsOnlyOnceTheDeadHoldersTimeHasPassed() {
        tryAt(1).orElseThrow().keepAlive();
        assertEquals(Optional.empty(), tryAt(2));
        cluster.seconds(20);
        cluster.node(1).crash();

        assertEquals(Optional.empty(), tryAt(2));
        cluster.seconds(8);
        assertEquals(Optional.empty(), tryAt(2));
        cluster.seconds(1);
        assertTrue(tryAt(2).isPresent());
    }

    @Test
    void aCleanStopReleasesLeasesAndMovesASingletonWithinASecond() {
        Lease plain = tryAt(1).orElseThrow();
        offer(1, "1");
        offer(2, "2");
        long startNanos = cluster.world.nanos();

        cluster.node(1).stop();
        cluster.until(() -> calls.contains("start 2"));

        assertTrue(cluster.world.nanos() - startNanos < TimeUnit.SECONDS.toNanos(1));
        assertEquals(List.of("start 1", "stop 1", "start 2"), calls);
        assertTrue(plain.lost().toCompletableFuture().isDone());
        assertTrue(tryAt(2).isPresent());
    }

    @Test
    void aDrainedNodeCompetesAgainOnlyAfterTheDrainIsUndone() {
        offer(1, "1");
        cluster.await(cluster.annulus(1).drain(5_000));
        cluster.seconds(3);
        assertEquals(List.of("start 1", "stop 1"), calls);
        assertInstanceOf(
                StoreClosedException.class,
                assertThrows(CompletionException.class, () -> tryAt(1)).getCause());

        cluster.annulus(1).undoDrain();
        cluster.seconds(2);

        assertEquals(List.of("start 1", "stop 1", "start 1"), calls);
    }

    private Optional<Lease> tryAt(int node) {
        return cluster.acquire(node, "job", LEASE, Duration.ZERO);
    }

    private void offer(int node, String name) {
        cluster.keyspace(node).leases().run("report", name, LEASE, new Singleton() {
            @Override
            public void start(long token) {
                calls.add("start " + name);
            }

            @Override
            public void stop() {
                calls.add("stop " + name);
            }
        });
        cluster.seconds(2);
    }
}
