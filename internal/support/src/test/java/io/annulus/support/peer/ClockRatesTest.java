package io.annulus.support.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ClockRatesTest {
    @Test
    void theBoundsCoverTheFastestClockAgainstTheSlowest() {
        for (long millis = 0; millis < 1_000; millis++) {
            assertTrue(ClockRates.atMost(millis) * 9 >= millis * 11, "at most, of " + millis);
            assertTrue(ClockRates.atLeast(millis) * 11 <= millis * 9, "at least, of " + millis);
        }
    }

    @Test
    void zeroAndAnUnknownAgeKeepTheirMeaning() {
        assertEquals(0, ClockRates.atMost(0));
        assertEquals(0, ClockRates.atLeast(0));
        assertEquals(Long.MAX_VALUE, ClockRates.atMost(Long.MAX_VALUE));
    }
}
