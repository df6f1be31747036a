package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.transport.TrafficClass;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Time is counted in heartbeat intervals of 100 ms. */
class HeartbeatsTest {

    private static final long STEP = Heartbeats.INTERVAL_NANOS;
    private static final int STREAM = 2;

    private final Heartbeats heartbeats = new Heartbeats(STREAM, 0);

    /** The steps at which a heartbeat is sent, after data at step 0 and with status messages up to the given step. */
    private List<Integer> sentUntil(int lastStep, int lastStatusStep) {
        heartbeats.onActivity(0);
        List<Integer> sent = new ArrayList<>();
        for (int step = 1; step <= lastStep; step++) {
            if (step <= lastStatusStep) {
                heartbeats.onStatusMessage(step * STEP);
            }
            if (heartbeats.admit(step * STEP)) {
                sent.add(step);
            }
        }
        return sent;
    }

    @Test
    void anIdleStreamSendsItsProbesAndThenOneHeartbeatPerSecond() {
        assertEquals(List.of(1, 2, 3, 13, 23), sentUntil(30, 30));
        assertTrue(heartbeats.isIdle());
    }

    @Test
    void theControlStreamSendsOneProbe() {
        Heartbeats control = new Heartbeats(TrafficClass.CONTROL.streamId(), 0);
        control.onStatusMessage(0);

        assertTrue(control.admit(STEP));
        assertTrue(control.isIdle());
        assertFalse(control.admit(2 * STEP));
    }

    @Test
    void aPeerThatSendsNoStatusGetsEveryHeartbeat() {
        assertEquals(IntStream.rangeClosed(1, 30).boxed().toList(), sentUntil(30, 0));
        assertFalse(heartbeats.isIdle());
        assertEquals(31 * STEP + 1, heartbeats.dueNanos());
    }

    @Test
    void heartbeatsResumeWhenThePeerFallsSilent() {
        assertEquals(List.of(1, 2, 3, 13, 19, 20, 21), sentUntil(21, 10));
    }

    @Test
    void newDataWakesTheLoopForTheNextProbe() {
        sentUntil(5, 5);
        heartbeats.onActivity(5 * STEP);

        assertFalse(heartbeats.isIdle());
        assertEquals(6 * STEP + 1, heartbeats.dueNanos());
        assertTrue(heartbeats.admit(6 * STEP));
    }
}
