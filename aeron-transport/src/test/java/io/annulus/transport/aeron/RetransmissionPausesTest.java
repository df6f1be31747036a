package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetransmissionPausesTest {

    private static final int END = 256 << 10;

    private final Retransmissions retransmissions = new Retransmissions();
    private long nowMillis;

    @Test
    void thePauseDoublesUpToALimitAndAnotherGapNeedsNone() {
        for (long pause : new long[] {0, 12, 24, 48, 96, 192, 384, 384}) {
            assertEquals(pause, millisUntilSent(1, 0));
        }
        assertEquals(0, millisUntilSent(2, 0));
    }

    @Test
    void aPathThatPassesOnlyTheStartOfEachBurstKeepsTheShortestPause() {
        millisUntilSent(1, 0);
        for (int offset = END / 8; offset < END; offset += END / 8) {
            assertEquals(12, millisUntilSent(1, offset));
        }
    }

    @Test
    void aReceiverThatSlowlyReadsOneCopyGetsNoSecond() {
        int copies = 0;
        for (int offset = 0; offset < END; offset += END / 8) {
            copies += isSent(1, offset) ? 1 : 0;
            nowMillis += 50;
        }
        assertEquals(1, copies);
    }

    @Test
    void aCopyThatTheSocketRefusedDoesNotCount() {
        millisUntilSent(1, 0);
        for (int i = 0; i < 5; i++) {
            retransmissions.onRefusedSend();
            assertEquals(12, millisUntilSent(1, 0));
        }
    }

    private long millisUntilSent(int termId, int offset) {
        long start = nowMillis;
        while (!isSent(termId, offset) && nowMillis - start < 1_000) {
            nowMillis++;
        }
        return nowMillis - start;
    }

    private boolean isSent(int termId, int offset) {
        retransmissions.report(new Retransmissions.Gap(termId, offset, END - offset));
        return retransmissions.take(TimeUnit.MILLISECONDS.toNanos(nowMillis)).isPresent();
    }
}
