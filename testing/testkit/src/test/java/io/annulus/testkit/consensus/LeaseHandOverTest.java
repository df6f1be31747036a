package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Lease;
import io.annulus.api.Singleton;
import io.annulus.api.StoreClosedException;
import io.annulus.testkit.wiring.SimulatedAnnulus;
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

    private final Cluster cluster = new Cluster(3, 0);
    private final SimulatedAnnulus first = cluster.members.get(0);
    private final SimulatedAnnulus second = cluster.members.get(1);
    private final List<String> calls = new ArrayList<>();

    @Test
    void aTryWithoutAWaitWinsOnlyOnceTheDeadHoldersTimeHasPassed() {
        tryAt(first).orElseThrow().keepAlive();
        assertEquals(Optional.empty(), tryAt(second));
        cluster.seconds(20);
        first.node().crash();

        assertEquals(Optional.empty(), tryAt(second));
        cluster.seconds(8);
        assertEquals(Optional.empty(), tryAt(second));
        cluster.seconds(1);
        assertTrue(tryAt(second).isPresent());
    }

    @Test
    void aCleanStopReleasesLeasesAndMovesASingletonWithinASecond() {
        Lease plain = tryAt(first).orElseThrow();
        offer(first, "1");
        offer(second, "2");
        long startNanos = cluster.world.nanos();

        first.node().stop();
        cluster.until(() -> calls.contains("start 2"));

        assertTrue(cluster.world.nanos() - startNanos < TimeUnit.SECONDS.toNanos(1));
        assertEquals(List.of("start 1", "stop 1", "start 2"), calls);
        assertTrue(plain.lost().toCompletableFuture().isDone());
        assertTrue(tryAt(second).isPresent());
    }

    @Test
    void aDrainedNodeCompetesAgainOnlyAfterTheDrainIsUndone() {
        offer(first, "1");
        cluster.await(first.annulus().orElseThrow().drain(5_000));
        cluster.seconds(3);
        assertEquals(List.of("start 1", "stop 1"), calls);
        assertInstanceOf(
                StoreClosedException.class,
                assertThrows(CompletionException.class, () -> tryAt(first)).getCause());

        first.annulus().orElseThrow().undoDrain();
        cluster.seconds(2);

        assertEquals(List.of("start 1", "stop 1", "start 1"), calls);
    }

    private Optional<Lease> tryAt(SimulatedAnnulus node) {
        return cluster.acquire(node, "job", LEASE, Duration.ZERO);
    }

    private void offer(SimulatedAnnulus node, String name) {
        keys(node).leases().run("report", name, LEASE, new Singleton() {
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
