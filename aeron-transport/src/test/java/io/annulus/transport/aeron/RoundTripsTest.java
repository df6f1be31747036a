package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.annulus.transport.TrafficClass;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private static final int MIB = 1 << 20;
    private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final RoundTrips roundTrips = new RoundTrips(() -> {});

    @Test
    void aDistantStreamGetsAWindowForItsRoundTrip() {
        assertEquals(640_000, windowAfter(roundTrips.window(TrafficClass.BULK, 16 * MIB, 16 * MIB), 10));
    }

    @Test
    void theWindowStaysWithinHalfOfTheTermAndAQuarterOfTheSocketBuffer() {
        assertEquals(MIB / 4, windowAfter(roundTrips.window(TrafficClass.BULK, MIB / 2, 16 * MIB), 70));
        assertEquals(MIB / 4, windowAfter(roundTrips.window(TrafficClass.REQUEST, 16 * MIB, MIB), 70));
    }

    @Test
    void aNearStreamKeepsItsNarrowWindowWhenItsQueuesGrow() {
        CongestionControl window = roundTrips.window(TrafficClass.BULK, 16 * MIB, 16 * MIB);

        assertEquals(windowAfter(window), windowAfter(window, 50, 1, 50));
        assertFalse(window.shouldMeasureRtt(Long.MAX_VALUE));
    }

    @Test
    void aPeerIsDistantOnlyAfterManySlowRoundTripsInARow() {
        CongestionControl window = roundTrips.window(TrafficClass.BULK, MIB / 2, 16 * MIB);
        String source = Configuration.sourceIdentity(PEER);
        for (int i = 0; i < 16; i++) {
            assertFalse(roundTrips.isTooFarFor(source, MIB / 2), "after " + i);
            assertTrue(window.shouldMeasureRtt(0));
            window.onRttMeasurementSent(0);
            assertFalse(window.shouldMeasureRtt(0));
            windowAfter(window, 70);
        }

        assertTrue(roundTrips.isTooFarFor(source, MIB / 2));
        assertFalse(window.shouldMeasureRtt(0));
    }

    @Test
    void bulkStreamsShareTheSpareRoomOfTheSocketBuffer() {
        CongestionControl first = roundTrips.window(TrafficClass.BULK, MIB / 2, 4 * MIB);
        assertEquals(MIB / 4, windowAfter(first));

        List<CongestionControl> others = Stream.generate(() -> roundTrips.window(TrafficClass.BULK, MIB / 2, 4 * MIB))
                .limit(99)
                .toList();
        assertEquals(MIB / 16, windowAfter(first));

        others.subList(31, 99).forEach(CongestionControl::close);
        assertEquals(MIB / 8, windowAfter(first));
    }

    @Test
    void aBulkWindowIsNarrowForASecondAfterALoss() {
        CongestionControl window = roundTrips.window(TrafficClass.BULK, MIB / 2, 4 * MIB);

        window.onTrackRebuild(0, 0, 0, 64, 0, 0, true);

        assertEquals(MIB / 16, windowAfter(window));
        long later = window.onTrackRebuild(TimeUnit.SECONDS.toNanos(2), 64, 0, 64, 64, 64, false);
        assertEquals(MIB / 4, CongestionControl.receiverWindowLength(later));
    }

    @Test
    void aStatusMessageIsRepeatedOnlyIfItsLossCouldStallTheSender() {
        CongestionControl window = roundTrips.window(TrafficClass.REQUEST, MIB / 2, 4 * MIB);

        assertEquals(0, repeatsAt(window, 40_000));
        assertEquals(StatusRepeats.REPEATS, repeatsAt(window, 160_000));
        window.onTrackRebuild(0, 160_000, 160_000, 170_000, 160_000, 160_000, true);
        assertEquals(StatusRepeats.REPEATS, repeatsAt(window, 200_000));
    }

    private static long repeatsAt(CongestionControl window, long at) {
        return LongStream.range(0, 20)
                .map(i -> window.onTrackRebuild(i * StatusRepeats.INTERVAL_NANOS, at, at, at, at, at, false))
                .filter(CongestionControl::shouldForceStatusMessage)
                .count();
    }

    private static int windowAfter(CongestionControl window, int... roundTripMillis) {
        for (int millis : roundTripMillis) {
            window.onRttMeasurement(0, TimeUnit.MILLISECONDS.toNanos(millis), PEER);
        }
        return CongestionControl.receiverWindowLength(window.onTrackRebuild(0, 0, 0, 0, 0, 0, false));
    }
}
