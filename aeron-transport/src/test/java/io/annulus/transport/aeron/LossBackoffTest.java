package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LossBackoffTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long SEED = Long.getLong("annulus.seed", 1);

    private long now = -SECOND;
    private LossBackoff backoff = new LossBackoff(now);

    @Test
    void pausesGrowUntilLongDatagramsHavePaidForALoss() {
        assertEquals(
                List.of(1, 4, 16, 64, 64, 1),
                Stream.of(1, 1, 1, 1, 1, LossBackoff.PAYING_DATAGRAMS)
                        .map(this::pauseSecondsAfter)
                        .toList());
    }

    @Test
    void aBusyLossyPathLosesOneLongDatagramInAll() {
        assertEquals(1, longLossesInTenMinutes(0.01, 200), "seed " + SEED);
        assertEquals(1, longLossesInTenMinutes(0.05, 200), "seed " + SEED);
    }

    @Test
    void rareLossesHitAboutOneLongDatagramAMinute() {
        assertTrue(longLossesInTenMinutes(0.01, 2) <= 13, "seed " + SEED);
        assertTrue(longLossesInTenMinutes(0.0001, 200) <= 13, "seed " + SEED);
    }

    /** Sends batches of 20 packets. */
    private int longLossesInTenMinutes(double packetLoss, int batchesPerSecond) {
        backoff = new LossBackoff(now);
        SplittableRandom random = new SplittableRandom(SEED);
        double batchLoss = 1 - Math.pow(1 - packetLoss, 20);
        int losses = 0;
        for (int i = 0; i < 600 * batchesPerSecond; i++) {
            now += SECOND / batchesPerSecond;
            boolean isLong = backoff.allowsLong(now);
            if (isLong) {
                backoff.onLongDatagram();
            }
            if (random.nextDouble() < batchLoss) {
                losses += isLong ? 1 : 0;
                backoff.onLoss(now);
            }
        }
        return losses;
    }

    private int pauseSecondsAfter(int longDatagrams) {
        for (int i = 0; i < longDatagrams; i++) {
            backoff.onLongDatagram();
        }
        // Aeron repeats its report until the gap is filled.
        backoff.onLoss(now);
        backoff.onLoss(now);
        int seconds = 0;
        for (; !backoff.allowsLong(now); now += SECOND) {
            seconds++;
        }
        return seconds;
    }
}
