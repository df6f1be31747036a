package io.annulus.support.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.support.config.keys.BackupKeys;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeysTest {

    private final Values defaults = Values.defaults(BackupKeys.FILE);

    @ParameterizedTest
    @CsvSource({
        "2:00, 02:00",
        "02:00 UTC, 02:00",
        "2:30utc, 02:30",
        "23:59Z, 23:59",
        "0:05 +00:00, 00:05",
        "14:00, 14:00"
    })
    void timesOfDay(String text, String meaning) {
        assertEquals(meaning, defaults.with(BackupKeys.AT, text).get(BackupKeys.AT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"02:00 CET", "2:00 Europe/Berlin", "02:00+01:00", "02:00 UTC+2"})
    void anotherTimeZoneIsRefused(String text) {
        String error = defaults.with(BackupKeys.AT, text).errors().get(0);
        assertTrue(error.contains(text) && error.contains("convert the time to UTC"), error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"24:00", "2", "2:0", "02:60", "2:00 pm", "02:00:30", ""})
    void otherTimesAreRefused(String text) {
        String error = defaults.with(BackupKeys.AT, text).errors().get(0);
        assertTrue(error.contains("is invalid. Allowed: a time of day"), error);
    }

    @ParameterizedTest
    @CsvSource({"24, 24", "10m, 600", "hourly, 3600", "Daily, 86400", "weekly, 604800", "1w, 604800", "2 weeks, 1209600"
    })
    void periods(String text, long seconds) {
        assertEquals(seconds, defaults.with(BackupKeys.EVERY, text).get(BackupKeys.EVERY));
        assertEquals(
                Optional.of(seconds), defaults.with(BackupKeys.MAX_AGE, text).get(BackupKeys.MAX_AGE));
    }

    @Test
    void aScheduleThatKeepsOnlyMinutesIsValidButRisky() {
        Values hasty = defaults.with(BackupKeys.EVERY, "24s").validated();
        assertEquals(List.of(), hasty.doubts());
        String risk = hasty.risks().get(0).text();
        assertTrue(risk.contains("every = '24s'") && risk.contains("168 s"), risk);
    }

    @ParameterizedTest
    @ValueSource(strings = {"24", "1440"})
    void aSmallNumberWithoutAUnitIsRefused(String text) {
        String error = defaults.with(BackupKeys.EVERY, text).errors().get(0);
        assertTrue(error.contains("Write the unit, as in " + text + "h"), error);
    }

    @Test
    void anHourOfBackupsIsNoRiskAndNeitherIsAnInvalidValue() {
        assertEquals(List.of(), defaults.risks());
        assertEquals(
                List.of(),
                defaults.with(BackupKeys.EVERY, "10m")
                        .with(BackupKeys.KEEP, "6")
                        .risks());
        assertEquals(List.of(), defaults.with(BackupKeys.EVERY, "often").risks());
    }
}
