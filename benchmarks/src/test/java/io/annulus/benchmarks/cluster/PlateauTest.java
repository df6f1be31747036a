package io.annulus.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlateauTest {
    @Test
    void aRiseRestartsTheCount() {
        Plateau plateau = new Plateau(2);
        for (int rate : List.of(100, 102, 104, 90)) {
            assertFalse(plateau.isReachedBy(rate, 0), "at " + rate);
        }
        assertTrue(plateau.isReachedBy(105, 0));
    }

    @Test
    void aFlatRateIsNotEnoughWhileTheCompilersWork() {
        Plateau plateau = new Plateau(1);
        assertFalse(plateau.isReachedBy(100, 30));
        assertFalse(plateau.isReachedBy(100, 30));
        assertTrue(plateau.isReachedBy(100, 2));
    }
}
