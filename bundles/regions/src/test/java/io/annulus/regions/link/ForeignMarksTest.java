package io.annulus.regions.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.spi.region.Separations;
import io.annulus.spi.ring.AgreedValues;
import org.junit.jupiter.api.Test;

class ForeignMarksTest {
    /** As format 10 stores them. If a test fails, fix the reader. */
    private static final AgreedValues STORED = AgreedValues.NONE
            .with("foreign/carts/east", "7")
            .with("foreign/carts/west", "8 checking")
            .with("separated/south/carts", "1000");

    @Test
    void aStoredMarkSaysWhetherItsCheckHasBegun() {
        assertFalse(
                ForeignMarks.isChecking(ForeignMarks.of(STORED, "east", "carts").orElseThrow()));
        assertTrue(
                ForeignMarks.isChecking(ForeignMarks.of(STORED, "west", "carts").orElseThrow()));
    }

    @Test
    void aBackupOfAMarkedKeyspaceClaimsNoSharedPurge() {
        assertEquals(0, Separations.earliestMillis(STORED, "carts"));

        AgreedValues checked = ForeignMarks.ended(ForeignMarks.ended(STORED, "east", "carts"), "west", "carts");

        assertEquals(1_000, Separations.earliestMillis(checked, "carts"));
    }
}
