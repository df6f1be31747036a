package io.annulus.benchmarks.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.transport.frame.DroppedFrameException;
import org.junit.jupiter.api.Test;

class ForgerTest {

    @Test
    void itsRecordedSessionIsAcceptedAndItsForgeriesAreNot() throws DroppedFrameException {
        assertEquals(0, new Forger(1).send(200));
    }
}
