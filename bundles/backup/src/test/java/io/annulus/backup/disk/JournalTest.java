package io.annulus.backup.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
    @TempDir
    Path first;

    @TempDir
    Path second;

    @ParameterizedTest
    @CsvSource({
        "1 1 0 10 40 7, 2 2 0 20 30 7, 1 2 0 10 30 7",
        "1 1 0 10 40 7, 2 2 0 20 30 8, 1 2 0 10 30 0",
        "1 1 0, 2 2 0 20 30 7, 1 2 0",
        "1 1 0 10 40 7, 2 2 0, 1 2 0"
    })
    void aContinuedBackupLacksWhatEitherAttemptLacked(String before, String now, String both) throws IOException {
        new Journal(first, List.of()).begin("k", 1, History.parse(before));

        History history = new Journal(second, List.of(first)).begin("k", 1, History.parse(now));

        assertEquals(both, history.text());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSliceCountsOnlyWithTheHistoryOfItsAttempt(boolean isIntact) throws IOException {
        Journal interrupted = new Journal(first, List.of());
        interrupted.begin("k", 1, History.parse("1 1 0 10 40 7"));
        interrupted.add("k 1 0 0 false", Slice.parse("k", 0, "1 1 00 5 7"));
        Path file = first.resolve(Journal.FILE);
        Files.writeString(file, Files.readString(file).replace("10 40", isIntact ? "10 40" : "11 40"));

        assertEquals(
                isIntact,
                new Journal(second, List.of(first)).earlier("k 1 0 0 false").isPresent());
    }

    /** As on an rclone mount, the file exists and cannot be appended to. */
    @Test
    void aFailedAppendEndsTheJournalButNotTheBackup() throws IOException {
        History history = History.parse("1 1 0 10 40 7");
        Slice slice = Slice.parse("k", 0, "1 1 00 5 7");
        Journal interrupted = new Journal(first, List.of());
        interrupted.begin("k", 1, history);
        interrupted.add("k 1 0 0 false", slice);
        Path obstacle = Files.createDirectory(second.resolve(Journal.FILE));
        Journal journal = new Journal(second, List.of(first));

        assertEquals(history.text(), journal.begin("k", 1, history).text());
        assertEquals(slice, journal.earlier("k 1 0 0 false").orElseThrow().slice());

        Files.delete(obstacle);
        journal.add("k 1 0 0 false", slice);
        assertFalse(Files.exists(obstacle));
    }
}
