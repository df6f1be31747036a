package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.map.Codecs;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.shell.transfer.JsonLines;
import io.annulus.testkit.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports files that an earlier release or another tool has written. */
class ImportFilesTest {
    private static final String FIRST = "{\"key\":\"first\",\"value\":1}\n";

    private final TestCluster cluster = TestCluster.start(
            1,
            List.of(
                    KeyspaceSettings.of("causal", KeyspaceMode.CAUSAL, 1),
                    KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 1),
                    KeyspaceSettings.ofLinearizable("agreed", 1)),
            1);
    private final List<String> notes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Release 52352a38 wrote these files. Each keyspace also had a deleted key. */
    @ParameterizedTest
    @ValueSource(strings = {"causal.annulus", "latest.annulus", "agreed.annulus", "causal.jsonl"})
    void anExportOfTheReleaseIsVerifiedAndImported(String name) throws Exception {
        String keyspace = name.substring(0, name.indexOf('.'));
        Path file = directory.resolve(name);
        try (InputStream in = getClass().getResourceAsStream("/released-exports/" + name)) {
            Files.copy(in, file);
        }
        FileFormat format = FileFormat.isExact(file) ? FileFormat.EXACT : new JsonLines();

        assertEquals(
                2,
                Export.verify(cluster.keyspace("causal"), file, format, Progress.NONE)
                        .keys());
        Import.run(cluster.keyspace(keyspace), file, format, Import.Existing.REFUSE, Progress.NONE);

        assertEquals(List.of("12"), values(keyspace, "tea"));
        assertEquals(keyspace.equals("causal") ? List.of("1", "2") : List.of("2"), values(keyspace, "twice"));
        assertEquals(List.of(), values(keyspace, "deleted"));
    }

    @ParameterizedTest
    @CsvSource({
        "causal,65,1,maxSiblings",
        "causal,5,900000,4194304",
        "causal,1,1048577,maxValueBytes",
        "agreed,2,1,siblings"
    })
    void whatTheKeyspaceWouldRefuseIsFoundBeforeTheFirstWrite(String keyspace, int count, int bytes, String limit) {
        String message = assertThrows(IOException.class, () -> load(keyspace, FIRST + FIRST + siblings(count, bytes)))
                .getMessage();

        assertTrue(message.contains("line 3") && message.contains(limit), message);
        assertEquals(List.of(), values(keyspace, "first"));
    }

    @ParameterizedTest
    @CsvSource({"64,1", "4,1048284"})
    void theMostThatPassesTheCheckIsStored(int count, int bytes) throws Exception {
        load("causal", siblings(count, bytes));

        assertEquals(count, values("causal", "a").size());
    }

    @Test
    void whatIsLeftOutIsReported() throws Exception {
        load("latest", FIRST + FIRST + "{\"key\":\"old\",\"value\":1,\"ttl\":5,\"expiresMillis\":1000000000000}");

        assertEquals(
                List.of(
                        "Ignored unknown fields: 'ttl'.",
                        "Left out 1 expired values.",
                        "At least 1 keys repeat an earlier one, whose value they replaced."),
                notes);
    }

    @Test
    void aRedisDumpWithAnExpiryIsRefusedBeforeTheFirstWrite() {
        String dump = FIRST.repeat(3) + "{\"db\":0,\"key\":\"session\",\"ttl\":60,\"value\":1}";

        String message =
                assertThrows(IOException.class, () -> load("latest", dump)).getMessage();

        assertTrue(message.contains("'ttl'"), message);
        assertEquals(List.of(), values("latest", "first"));
    }

    @Test
    void aFileThatChangesAfterTheCheckStopsTheImport() throws IOException {
        Path file = Files.writeString(directory.resolve("growing"), FIRST + FIRST);
        Progress touches = (keys, share) -> assertTrue(file.toFile().setLastModified(0));

        assertThrows(
                IOException.class,
                () -> Import.run(cluster.keyspace("latest"), file, new JsonLines(), Import.Existing.REFUSE, touches));
    }

    private static String siblings(int count, int bytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{\"key\":\"a\",\"value\":\"" + "y".repeat(bytes) + "\",\"sibling\":" + (i > 0) + "}\n")
                .collect(Collectors.joining());
    }

    private void load(String keyspace, String lines) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("lines"), lines);
        Import.run(cluster.keyspace(keyspace), file, new JsonLines(), Import.Existing.REFUSE, new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void note(String text) {
                notes.add(text);
            }
        });
    }

    private List<String> values(String keyspace, String key) {
        return cluster.keyspace(keyspace).get(Codecs.STRING.encode(key)).toCompletableFuture().join().values().stream()
                .map(Codecs.STRING::decode)
                .sorted()
                .toList();
    }
}
