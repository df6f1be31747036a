package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.figures.Figure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The figure of a lost zone, in two minutes. */
final class ZoneOutageTest {

    @Test
    @Tag("thorough")
    void putsSucceedAndTheZoneCatchesUp() {
        for (Figure figure : new ZoneOutage(2, 1_500).measure(1, 1)) {
            assertTrue(figure.reached(), figure::toString);
        }
    }
}
