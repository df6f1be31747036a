package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.DiskSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlowDiskTest {

    private static final Duration NOTICED = Duration.ofSeconds(15);

    @ParameterizedTest
    @ValueSource(ints = {500, 40_000})
    void anIdleNodeReportsItsDiskUntilThatRecovers(int syncMillis) {
        SimulatedRing ring = SimulatedRing.of(3).start();
        ring.seconds(10);

        slowDown(ring, 3, syncMillis);

        assertTrue(ring.within(NOTICED, () -> ring.hasProblem(3, Problem.SLOW_DISK)));
        assertFalse(ring.hasProblem(1, Problem.SLOW_DISK));
        assertEquals(syncMillis > NOTICED.toMillis(), ring.hasProblem(3, Problem.HUNG_DISK));
        ring.node(3).store().set(DiskSettings.FAST);
        ring.until("the recovery", () -> !ring.hasProblem(3, Problem.SLOW_DISK));
    }

    @Test
    void aPauseDuringAProbeIsNoSlowDisk() {
        SimulatedRing ring = SimulatedRing.of(1).start();
        slowDown(ring, 1, 150);

        for (int i = 0; i < 60; i++) {
            ring.node(1).pause(Duration.ofSeconds(10));
            assertFalse(ring.within(Duration.ofMillis(10_050), () -> ring.hasProblem(1, Problem.SLOW_DISK)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last", "linearizable"})
    void noQuorumOperationWaitsForTheSlowDisk(String keyspace) {
        SimulatedRing ring = start(keyspace);
        ring.add(0, IntStream.of(1));
        ring.until(() -> ring.serves(4));
        ring.seconds(10);
        slowDown(ring, 3, 500);
        ring.seconds(NOTICED.toSeconds());

        for (int i = 0; i < 80; i++) {
            int node = 1 + i % 4;
            long start = ring.world.nanos();
            Receipt written =
                    ring.put(node, "key" + i, "value", WriteOptions.quorum()).receipt();
            ReadResult read = ring.get(node, "key" + i, ReadOptions.quorum());

            assertTrue(ring.secondsSince(start) < 0.05, "through node " + node);
            assertEquals(1, read.values().size());
            assertTrue(written.guarantee().compareTo(Guarantee.OVERLAP) >= 0);
            assertTrue(read.receipt().guarantee().compareTo(Guarantee.OVERLAP) >= 0);
            assertTrue(read.receipt().replicas().stream()
                    .noneMatch(replica ->
                            replica.isDone() && replica.node().equals(ring.id(3).name())));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "last", "linearizable"})
    void slowDisksStillServeWhenTheyAreNeeded(String keyspace) {
        SimulatedRing ring = start(keyspace);
        ring.all().forEach(node -> slowDown(ring, node, 500));
        ring.untilAll("the report", node -> ring.hasProblem(node, Problem.SLOW_DISK));
        ring.seconds(2);

        ring.put(1, "key", "value", WriteOptions.quorum().withTimeoutMillis(20_000));

        assertEquals("value", ring.get(2, "key"));
    }

    private static SimulatedRing start(String keyspace) {
        RingSetup setup = SimulatedRing.of(3);
        return switch (keyspace) {
            case "linearizable" ->
                setup.keyspaces(KeyspaceSettings.ofLinearizable(SimulatedRing.KEYSPACE, 3))
                        .start();
            case "last" -> setup.mode(KeyspaceMode.LAST_WRITE_WINS).start();
            default -> setup.start();
        };
    }

    private static void slowDown(SimulatedRing ring, int node, long syncMillis) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(syncMillis);
        ring.node(node).store().set(new DiskSettings(nanos, nanos, 100_000, 65_536));
    }
}
