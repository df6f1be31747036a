package io.annulus.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiryRangeTest {
    @Test
    void anInstantIsRoundedDownToMilliseconds() {
        assertEquals(Expiry.at(Instant.ofEpochMilli(1_001)), Expiry.at(Instant.ofEpochSecond(1, 1_999_999)));
    }

    @Test
    void anInstantThatWouldMeanNeverOrOverflowIsRefused() {
        for (Instant bad : List.of(Instant.MIN, Instant.EPOCH, Instant.EPOCH.plusNanos(1), Instant.MAX)) {
            String message = assertThrows(IllegalArgumentException.class, () -> Expiry.at(bad))
                    .getMessage();
            assertTrue(message.contains(bad.toString()), message);
        }
    }
}
