package io.annulus.regions.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.spi.ring.AgreedValues;
import org.junit.jupiter.api.Test;

/** The stored forms of an acceptance of old data. */
class StoredAcceptanceTest {

    @Test
    void oneOfFormatNineCoversEveryPurge() {
        assertTrue(covers("5", Long.MAX_VALUE));
    }

    @Test
    void oneOfFormatTenCoversThePurgesUpToItsTime() {
        assertTrue(covers("5 1700000000000", 1_700_000_000_000L));
        assertFalse(covers("5 1700000000000", 1_700_000_000_001L));
        assertTrue(covers("5 1700000000000 1800000000000", 1_800_000_000_000L));
        assertFalse(covers("5 1700000000000 1800000000000", 1_800_000_000_001L));
    }

    private static boolean covers(String stored, long purgedMillis) {
        AgreedValues agreed = AgreedValues.NONE.with("old-data/west/carts", stored);
        return LinkChanges.accepts(agreed, "west", "carts", purgedMillis);
    }
}
