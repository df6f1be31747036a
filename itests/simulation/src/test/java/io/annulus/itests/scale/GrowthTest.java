package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Records do not grow with the other keys that a node writes. */
class GrowthTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);

    @Test
    void aCounterKeepsItsWriter() {
        assertEquals(0, new RecordGrowth(2, 66_000, 2).ofCounter(SEED));
    }

    @Test
    void writeIdsKeepTheirOrigin() {
        assertEquals(0, new RecordGrowth(2, 17_000, 2).ofWriteIds(SEED));
    }
}
