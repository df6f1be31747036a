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
    private static final int SESSION = 77;

    private final Heartbeats heartbeats = new Heartbeats();

    /** The steps at which a heartbeat is sent, after data at step 0 and with status messages up to the given step. */
    private List<Integer> sentUntil(int lastStep, int lastStatusStep) {
        heartbeats.onActivity(STREAM, SESSION, 0);
        List<Integer> sent = new ArrayList<>();
        for (int step = 1; step <= lastStep; step++) {
            if (step <= lastStatusStep) {
                heartbeats.onStatusMessage(STREAM, SESSION, step * STEP);
            }
            if (heartbeats.admit(STREAM, SESSION, step * STEP)) {
                sent.add(step);
            }
        }
        return sent;
    }

    @Test
    void anIdleStreamSendsItsProbesAndThenOneHeartbeatPerSecond() {
        assertEquals(List.of(1, 2, 3, 13, 23), sentUntil(30, 30));
        assertEquals(Long.MAX_VALUE, heartbeats.nanosToNext(30 * STEP));
    }

    @Test
    void theControlStreamSendsOneProbe() {
        int control = TrafficClass.CONTROL.streamId();
        heartbeats.onActivity(control, SESSION, 0);
        heartbeats.onStatusMessage(control, SESSION, 0);

        assertTrue(heartbeats.admit(control, SESSION, STEP));
        assertEquals(Long.MAX_VALUE, heartbeats.nanosToNext(STEP));
        assertFalse(heartbeats.admit(control, SESSION, 2 * STEP));
    }

    @Test
    void aPeerThatSendsNoStatusGetsEveryHeartbeat() {
        assertEquals(IntStream.rangeClosed(1, 30).boxed().toList(), sentUntil(30, 0));
        assertEquals(STEP + 1, heartbeats.nanosToNext(30 * STEP));
    }

    @Test
    void heartbeatsResumeWhenThePeerFallsSilent() {
        assertEquals(List.of(1, 2, 3, 13, 19, 20, 21), sentUntil(21, 10));
    }

    @Test
    void newDataWakesTheLoopForTheNextProbe() {
        sentUntil(5, 5);
        heartbeats.onActivity(STREAM, SESSION, 5 * STEP);

        assertEquals(STEP + 1, heartbeats.nanosToNext(5 * STEP));
        assertTrue(heartbeats.admit(STREAM, SESSION, 6 * STEP));
    }

    @Test
    void aNewSessionDoesNotInheritTheIdleState() {
        sentUntil(5, 5);

        assertTrue(heartbeats.admit(STREAM, SESSION + 1, 6 * STEP));
    }

    @Test
    void aClosedStreamStopsWakingTheLoop() {
        heartbeats.onActivity(STREAM, SESSION, 0);

        assertEquals(1, heartbeats.nanosToNext(STEP));
        assertEquals(Long.MAX_VALUE, heartbeats.nanosToNext(STEP + 1));
    }
}
