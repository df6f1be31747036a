package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.storage.log.CommitLog;
import io.annulus.storage.log.SegmentFolders;
import io.annulus.storage.log.SegmentReader;
import io.annulus.storage.log.SegmentSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recycled segment of format version 9 as a crash leaves it: three records, and behind them the stale frames of segment 1. */
class FrozenRecycledSegmentTest {

    private static final long STORE = 5;

    @Test
    void yieldsItsOwnFramesAndNoStaleOne(@TempDir Path directory) throws IOException {
        DiskFixture.openJvm();
        CommitLog log = new SegmentFolders(
                new NioDirectory(directory, Syncer.FDATASYNC), new ChronicleSegments(Syncer.FDATASYNC));
        Path folder = Files.createDirectories(Path.of(log.path(2)));
        try (InputStream sample = new GZIPInputStream(getClass().getResourceAsStream("/format-9-recycled.cq4.gz"))) {
            Files.copy(sample, folder.resolve("19700102F.cq4"));
        }

        List<String> records = new ArrayList<>();
        SegmentSummary summary = SegmentReader.read(
                log,
                STORE,
                2,
                SegmentReader.UNKNOWN,
                frame -> true,
                frame -> records.add(new String(frame.record(), StandardCharsets.UTF_8)));

        assertEquals(List.of("", "one", "two", "three"), records, "the first frame names the table");
        assertFalse(summary.torn());
    }
}
