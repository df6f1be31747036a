package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.transport.TrafficClass;
import org.junit.jupiter.api.Test;

class TurnLengthTest {
    private static final long MILLI = 1_000_000;
    private static final int USUAL = TrafficClass.REQUEST.turnMessages();

    private final TurnLength length = new TurnLength(USUAL, TrafficClass.REQUEST.mostTurnMessages());
    private long now = -500 * MILLI;
    private int queued;
    private int messageBytes = 100;

    @Test
    void repliesDoNotPileUpWhenEachTurnStartsOperationsThatBringSix() {
        for (int i = 0; i < 1_000; i++) {
            turn(6 * USUAL, 10 * MILLI);

            assertTrue(queued < 1_000, queued + " replies wait after turn " + i);
        }
    }

    @Test
    void largeRepliesDoNotPileUpEither() {
        messageBytes = 16 << 10;
        for (int i = 0; i < 1_000; i++) {
            turn(USUAL, 10 * MILLI);
            assertTrue(queued < 200, queued + " replies wait after turn " + i);
        }
    }

    @Test
    void aBurstAfterALongSleepKeepsTurnsShort() {
        turn(1, MILLI);
        turn(8 * USUAL, 250 * MILLI);

        while (queued > 0) {
            assertEquals(USUAL, length.messages());
            turn(0, MILLI);
        }
    }

    @Test
    void turnsStayBoundedAndBecomeShortAgain() {
        for (int i = 0; i < 100; i++) {
            turn(1_000, MILLI);
        }
        assertEquals(256, length.messages());
        assertEquals(1 << 20, length.bytes());

        for (int i = 0; i < 1_000; i++) {
            turn(1, MILLI);
        }
        assertEquals(USUAL, length.messages());
    }

    private void turn(int arrived, long afterNanos) {
        now += afterNanos;
        int taken = Math.min(queued + arrived, Math.min(length.messages(), length.bytes() / messageBytes));
        queued += arrived - taken;
        length.turnEnded(now, taken, taken * messageBytes);
    }
}
