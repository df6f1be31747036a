package io.annulus.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.spi.resp.ScriptEngine;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MeterTest {
    private long millis;
    private final Meter meter =
            new Meter(new ScriptEngine.Limits(1_000, 1_000), () -> TimeUnit.MILLISECONDS.toNanos(millis));

    @Test
    void aPauseOfTheJvmCostsAQuarterOfTheTime() {
        millis = 60_000;
        meter.checkTime();

        assertThrows(Abort.class, this::runForEver);
        assertEquals(60_751, millis);
    }

    private void runForEver() {
        while (millis < 120_000) {
            millis++;
            meter.checkTime();
        }
    }
}
