package io.annulus.replication.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Admission in front of a server that handles 10 operations a millisecond, one after the other. */
class QueueingDelayTest {
    private static final long MILLI = 1_000_000;
    private static final int CAPACITY = 10;
    private static final int MOST = 4_096;
    private static final int ROOM = 15_000;

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final SimulatedNode node = world.addNodes(1).get(0);
    private final Admission admission = new Admission(node, MOST, ROOM * 257, 3_000);
    private final Admission.Share share = admission.newShare();
    private final Deque<Long> queue = new ArrayDeque<>();
    private final LongSummaryStatistics served = new LongSummaryStatistics();
    private long distanceNanos = MILLI;
    private long timeoutNanos = 5_000 * MILLI;
    private boolean isMeasuring;

    @ParameterizedTest
    @CsvSource({"2, 1", "5, 1", "2, 60"})
    void anOverloadedNodeServesItsCapacityWithShortQueues(int times, int distanceMillis) {
        distanceNanos = distanceMillis * MILLI;
        run(9_000, () -> times * CAPACITY);
        isMeasuring = true;
        run(20_000, () -> times * CAPACITY);

        assertTrue(served.getCount() > 0.98 * 20_000 * CAPACITY, served.toString());
        assertTrue(served.getMax() < 30 * MILLI + 2 * distanceNanos, served.toString());
    }

    @Test
    void aProgramWithinTheLimitIsNeverRejected() {
        timeoutNanos = 10_000 * MILLI;
        run(10_000, () -> ROOM - queue.size());

        assertEquals(0, admission.refused());
    }

    @Test
    void anotherConsumerAtTheLimitOfBytesStartsNoOverload() {
        Admission.Share large = admission.newShare();
        run(1, () -> 500);
        run(1_000, () -> {
            assertFalse(large.enter(1 << 30));
            return 500 - queue.size();
        });

        assertEquals(0, share.refused());
    }

    @Test
    void aBurstLosesOnlyWhatExceedsTheLimit() {
        run(1, () -> ROOM + 100);
        run(1_000, () -> 1);

        assertEquals(100, admission.refused());
    }

    @Test
    void theLimitReturnsOnANodeThatFallsIdle() {
        run(6_000, () -> 2 * CAPACITY);
        assertTrue(admission.limit() < 500);

        run(150, () -> 0);
        assertEquals(MOST, admission.limit());
    }

    @Test
    void retriesDoNotProlongAnOverloadForEver() {
        run(6_000, () -> 2 * CAPACITY);
        run(30_000, () -> Math.min(50, 1_000 - queue.size()));

        assertEquals(MOST, admission.limit());
    }

    @Test
    void operationsThatComeCloseToTheirTimeoutLowerTheLimit() {
        timeoutNanos = 300 * MILLI;
        run(2_000, () -> Math.min(50, 2_000 - queue.size()));

        assertTrue(admission.limit() < 500);
    }

    private void run(int millis, IntSupplier arrivals) {
        for (int i = 0; i < millis; i++) {
            for (int left = arrivals.getAsInt(); left > 0; left--) {
                if (share.enter(1)) {
                    queue.add(node.time().nanos());
                }
            }
            world.runFor(Duration.ofMillis(1));
            node.run(this::serve);
        }
    }

    private void serve() {
        long now = node.time().nanos();
        for (int i = 0; i < CAPACITY && !queue.isEmpty() && now - queue.element() >= distanceNanos; i++) {
            long tookNanos = now - queue.remove();
            share.leave(1);
            admission.ended(now, tookNanos, 0, timeoutNanos);
            if (isMeasuring) {
                served.accept(tookNanos);
            }
        }
    }
}
