package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.spi.backup.Truncation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Exports and imports that are interrupted, and what happens before their next attempt. */
class TransferFailureTest {
    private static final List<KeyspaceSettings> KEYSPACES =
            List.of(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3));

    /** More than a page holds. */
    private static final int KEYS = 1_100;

    private static final Progress INTERRUPTS = (keys, share) -> {
        throw new CancellationException();
    };

    private final TestCluster source = TestCluster.start(3, KEYSPACES, 1);
    private final TestCluster target = TestCluster.start(1, KEYSPACES, 2);
    private final Keyspace orders = source.keyspace("orders");
    private final Keyspace copy = target.keyspace("orders");
    private final List<String> notes = new ArrayList<>();
    private final Progress noting = new Progress() {
        @Override
        public void at(long keys, double share) {}

        @Override
        public void note(String text) {
            notes.add(text);
        }

        @Override
        public void pause(Duration time) {
            source.advance(time.dividedBy(100));
        }
    };
    private Path file;

    @BeforeEach
    void name(@TempDir Path directory) {
        file = directory.resolve("backup");
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    @Test
    void anExportAfterAFailedOneHasTheValuesOfItsOwnRun() throws Exception {
        interruptExport();
        Map<String, String> tuesday = fill(KEYS + 50, "tuesday");

        export(noting);
        importIntoCopy(Progress.NONE);

        Map<String, String> restored = new HashMap<>();
        map(copy).forEach(restored::put);
        assertEquals(tuesday, restored);
        assertTrue(notes.get(0).startsWith("Discarded "), notes.toString());
    }

    @Test
    void aResumedExportDropsATornTailAndReportsItsAge() throws Exception {
        interruptExport();
        Files.write(file.resolveSibling("backup.partial"), new byte[] {2, 0}, StandardOpenOption.APPEND);

        Export.Summary summary = resume(orders);

        assertEquals(KEYS, summary.keys());
        assertEquals(summary, verify(file));
        assertTrue(notes.get(0)
                .contains(Instant.ofEpochMilli(summary.startMillis().orElseThrow())
                        .toString()));
    }

    @Test
    void anExportIsResumedOnlyFromIntactFilesAndWithTheSameData() throws Exception {
        assertRefused("There is no export", () -> resume(orders));
        interruptExport();
        assertThrows(IOException.class, () -> verify(file.resolveSibling("backup.partial")));
        assertRefused("another cluster", () -> resume(copy));
        for (String name : List.of("backup.partial", "backup.progress")) {
            byte[] intact = Files.readAllBytes(file.resolveSibling(name));
            byte[] changed = intact.clone();
            changed[changed.length / 2] ^= 1;
            Files.write(file.resolveSibling(name), changed);
            assertRefused("Start it again", () -> resume(orders));
            Files.write(file.resolveSibling(name), intact);
        }
        Truncation.run(orders, Progress.NONE);
        fill(20, "monday");
        assertRefused("may have been truncated", () -> resume(orders));
        source.truncate("orders");
        assertRefused("was truncated", () -> resume(orders));
    }

    @Test
    void anExportIsResumedFromTheSevenValuesOfAnEarlierRelease() throws Exception {
        interruptExport();
        Path checkpoint = file.resolveSibling("backup.progress");
        List<String> lines = Files.readAllLines(checkpoint);
        String values = String.join("\n", lines.subList(1, 8));
        Files.write(checkpoint, List.of(lines.get(0), values, Integer.toHexString(values.hashCode())));

        resume(orders);

        assertEquals(KEYS, verify(file).keys());
    }

    @Test
    void aTruncationEndsARunningExport() {
        fill(KEYS, "monday");

        assertRefused("was truncated", () -> export((keys, share) -> source.truncate("orders")));
        assertFalse(Files.exists(file));
    }

    @Test
    void anExportDoesNotPublishAnotherPartialFile() throws IOException {
        Path other = Files.createFile(file.resolveSibling("other"));

        assertThrows(
                IOException.class,
                () -> export((keys, share) -> other.toFile()
                        .renameTo(file.resolveSibling("backup.partial").toFile())));
        assertFalse(Files.exists(file));
    }

    @Test
    void anExportHasWhatOnlyOneOwnerHolds() throws Exception {
        for (byte key = 0; key < 20; key++) {
            Stages.await(orders.firstOwners(1).put(new byte[] {key}, new byte[1], WriteOptions.acks(1)));
        }

        assertEquals(20, export(Progress.NONE));
    }

    @Test
    void anExportNeedsEnoughOwnersToOverlapTheWrites() throws Exception {
        source.createKeyspace("quick", Map.of("writes", "1"));
        source.crash(3);
        source.awaitDown(3);

        assertThrows(
                UnavailableException.class, () -> Export.run(source.keyspace("quick"), file, FileFormat.EXACT, noting));
        assertEquals(0, export(noting));
    }

    @Test
    void verificationFindsAMissingPartOfAnyLength() throws Exception {
        fill(2, "monday");
        export(Progress.NONE);
        byte[] whole = Files.readAllBytes(file);
        int lastFrameBytes = 37;

        for (int kept = 0; kept < whole.length - lastFrameBytes; kept++) {
            Files.write(
                    file,
                    ByteBuffer.allocate(kept + lastFrameBytes)
                            .put(whole, 0, kept)
                            .put(whole, whole.length - lastFrameBytes, lastFrameBytes)
                            .array());
            assertThrows(IOException.class, () -> verify(file), "cut at " + kept);
        }
    }

    @Test
    void anImportIsNotResumedWhereItsKeysAreMissing() throws Exception {
        fill(4_100, "monday");
        export(Progress.NONE);
        assertThrows(CancellationException.class, () -> importIntoCopy(INTERRUPTS));

        assertRefused("another cluster", () -> Import.resume(orders, file, FileFormat.EXACT, noting));
        map(copy).forEach((key, value) -> map(copy).remove(key));
        assertRefused("were deleted", () -> Import.resume(copy, file, FileFormat.EXACT, noting));
        target.truncate("orders");
        assertRefused("was truncated", () -> Import.resume(copy, file, FileFormat.EXACT, noting));
    }

    @Test
    void anImportThatAnEarlierReleaseBeganIsRepeated() throws Exception {
        fill(1, "monday");
        export(Progress.NONE);
        String purpose = "import into orders of " + Files.size(file) + " bytes from " + Files.getLastModifiedTime(file);
        Files.write(file.resolveSibling("backup.imported"), List.of(purpose, "1", "true", "" + Long.MAX_VALUE));

        Import.resume(copy, file, FileFormat.EXACT, noting);

        assertEquals(Optional.of("monday"), map(copy).get("key0"));
    }

    private void interruptExport() {
        fill(KEYS, "monday");
        assertThrows(CancellationException.class, () -> export(INTERRUPTS));
    }

    private long export(Progress progress) throws IOException, InterruptedException {
        return Export.run(orders, file, FileFormat.EXACT, progress);
    }

    private Export.Summary resume(Keyspace keyspace) throws IOException, InterruptedException {
        return Export.resume(keyspace, file, FileFormat.EXACT, noting);
    }

    private Export.Summary verify(Path path) throws IOException, InterruptedException {
        return Export.verify(copy, path, FileFormat.EXACT, Progress.NONE);
    }

    private void importIntoCopy(Progress progress) throws IOException, InterruptedException {
        Import.run(copy, file, FileFormat.EXACT, Import.Existing.REFUSE, progress);
    }

    private Map<String, String> fill(int count, String value) {
        Map<String, String> entries =
                IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "key" + i, i -> value));
        map(orders).putAll(entries);
        return entries;
    }

    private static TypedMap<String, String> map(Keyspace keyspace) {
        return TypedMap.of(keyspace, Codecs.STRING, Codecs.STRING, Siblings.error());
    }

    private static void assertRefused(String reason, Executable call) {
        String message = assertThrows(IllegalStateException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
