package io.annulus.transport.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CipherWarmUpTest {

    private final CipherWarmUp warmUp = new CipherWarmUp();

    @Test
    void heartbeatsAndAFewValuesCostNothing() {
        assertEquals(0, callsFor(100_000, 200));
        assertEquals(0, callsFor(CipherWarmUp.FREE_BYTES / 30_000, 30_000));
    }

    @Test
    void aBusyNodeMakesAllCallsWithinFourMegabytesAndNoneAfter() {
        assertEquals(CipherWarmUp.CALLS, callsFor(133, 30_000));
        assertEquals(0, callsFor(100_000, 30_000));
    }

    private int callsFor(int datagrams, int bytes) {
        return IntStream.range(0, datagrams).map(i -> warmUp.onDatagram(bytes)).sum();
    }
}
