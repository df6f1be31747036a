package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class PathSearchTest {

    private static final int LEAST = 1_184;
    private static final int MOST = 8_928;

    private PathSearch search = new PathSearch(LEAST, MOST, 0);
    private long nanos;
    private int probes;

    @Test
    void everyLengthIsFoundFromAboveAndBelow() {
        for (int mtu = LEAST; mtu <= MOST; mtu += 8) {
            int limit = mtu;
            search = new PathSearch(LEAST, MOST, nanos);
            probes = 0;
            pass(1, length -> length <= limit);
            assertEquals(mtu / 32 * 32, search.bytes());
            assertTrue(probes <= 30, probes + " probes");

            search.onSent(LEAST);
            pass(30, length -> true);
            assertEquals(MOST, search.bytes());

            search.onLoss();
            pass(1, length -> length <= limit);
            assertEquals(mtu / 32 * 32, search.bytes());
            assertFalse(search.needsFragments());
        }
    }

    @Test
    void aWidePathTakesOneProbe() {
        search.onSent(MOST);
        pass(3_600, length -> true);

        assertEquals(1, probes);
    }

    @Test
    void aNarrowPathWithOnlyShortMessagesIsNotProbedAgain() {
        pass(1, length -> length <= 1_300);
        probes = 0;

        search.onSent(200);
        pass(3_600, length -> true);

        assertEquals(0, probes);
    }

    @Test
    void neitherSilenceNorTwoLostProbesLowerTheLength() {
        pass(1, length -> true);
        search.onLoss();
        for (int second = 0; second < 10; second++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            assertTrue(search.onHeard(nanos));
        }

        pass(1, length -> probes > 3);

        assertEquals(MOST, search.bytes());
    }

    @Test
    void aPathBelowTheLeastLengthIsBlockedUntilItWidens() {
        pass(1, length -> false);
        assertTrue(search.needsFragments());
        assertFalse(search.isBlocked());
        pass(2, length -> false);
        assertTrue(search.isBlocked());

        pass(30, length -> true);

        assertFalse(search.needsFragments());
        assertEquals(MOST, search.bytes());
    }

    private void pass(int seconds, IntPredicate carries) {
        for (int second = 0; second < seconds; second++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            for (boolean isDue = search.onHeard(nanos); isDue; isDue = search.onMarkerAnswer(search.round(), nanos)) {
                probes++;
                if (carries.test(search.probeBytes())) {
                    search.onProbeAnswer(search.probeBytes());
                }
            }
        }
    }
}
