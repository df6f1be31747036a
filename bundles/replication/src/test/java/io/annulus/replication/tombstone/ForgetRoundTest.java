package io.annulus.replication.tombstone;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ForgetRoundTest {
    @Test
    void pauseKeepsTheRateAndIsNoShorterThanTheWork() {
        assertEquals(7_000_000, ForgetRound.pauseNanos(1_000_000, 256));
        assertEquals(5_000_000, ForgetRound.pauseNanos(5_000_000, 256));
    }
}
