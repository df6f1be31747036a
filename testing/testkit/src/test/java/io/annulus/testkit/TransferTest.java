package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Records;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.transfer.Export;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.spi.backup.Truncation;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Export, import and truncation between clusters of whole nodes. */
@Tag("slow")
class TransferTest {
    private static final List<KeyspaceSettings> KEYSPACES = List.of(
            KeyspaceSettings.of("causal", KeyspaceMode.CAUSAL, 3),
            KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3),
            KeyspaceSettings.ofLinearizable("agreed", 3));
    private static final Map<String, Long> ENTRIES =
            LongStream.range(0, 1_500).boxed().collect(Collectors.toMap(i -> "key" + i, i -> i));

    private final TestCluster source = TestCluster.start(3, KEYSPACES, 1);
    private final TestCluster target = TestCluster.start(4, KEYSPACES, 2);

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest", "agreed"})
    void anInterruptedExportAndImportContinue(String name) throws IOException, InterruptedException {
        Path file = directory.resolve("backup");
        map(source, name).putAll(ENTRIES);
        Progress interrupts = (keys, share) -> {
            throw new CancellationException();
        };

        assertThrows(
                CancellationException.class,
                () -> Export.run(source.keyspace(name), file, FileFormat.EXACT, interrupts));
        assertFalse(Files.exists(file));
        List<Long> counts = new ArrayList<>();
        assertEquals(
                ENTRIES.size(),
                Export.resume(source.keyspace(name, 2), file, FileFormat.EXACT, (keys, share) -> counts.add(keys))
                        .keys());
        assertThrows(
                CancellationException.class,
                () -> Import.run(target.keyspace(name), file, FileFormat.EXACT, Import.Existing.REFUSE, interrupts));
        assertEquals(
                ENTRIES.size(),
                Import.resume(target.keyspace(name), file, FileFormat.EXACT, Progress.NONE)
                        .keys());

        assertTrue(counts.get(0) > 1_000, "the export restarted from the beginning: " + counts);
        assertEquals(ENTRIES, contents(target, name));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void aMergeKeepsLaterWritesAndAnOverwriteReplacesThem() throws IOException, InterruptedException {
        map(source, "causal").putAll(Map.of("changed", 1L, "deleted", 1L));
        Path file = export("causal");
        map(source, "causal").put("changed", 2L);
        map(source, "causal").remove("deleted");

        assertThrows(IllegalStateException.class, () -> importInto(source, "causal", file, Import.Existing.REFUSE));
        importInto(source, "causal", file, Import.Existing.MERGE);
        assertEquals(Map.of("changed", 2L), contents(source, "causal"));
        importInto(source, "causal", file, Import.Existing.OVERWRITE);
        assertEquals(Map.of("changed", 1L, "deleted", 1L), contents(source, "causal"));
    }

    @Test
    void aMergeStopsWhenItsExportGrowsTooOld() throws IOException, InterruptedException {
        map(source, "causal").put("old", 1L);
        map(target, "causal").put("new", 2L);
        Path file = export("causal");
        Records real = target.keyspace("causal").records();
        long keepMillis = real.tombstoneRetention().toMillis();
        // This ages the export past the limit after the import was admitted.
        Records aging = proxy(Records.class, (method, arguments) -> {
            if (method.getName().equals("join") && arguments.length == 2) {
                arguments[1] =
                        (long) arguments[1] - keepMillis - Duration.ofHours(1).toMillis();
            }
            return method.invoke(real, arguments);
        });
        Keyspace keyspace = proxy(
                Keyspace.class,
                (method, arguments) -> method.getName().equals("records")
                        ? aging
                        : method.invoke(target.keyspace("causal"), arguments));

        assertThrows(
                LimitExceededException.class,
                () -> Import.run(keyspace, file, FileFormat.EXACT, Import.Existing.MERGE, Progress.NONE));
        assertEquals(Map.of("new", 2L), contents(target, "causal"));
    }

    /** The cluster's virtual time is far from this machine's. */
    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest", "agreed"})
    void aTransferKeepsExpiriesAndGoesByTheClustersTime(String name) throws IOException, InterruptedException {
        Instant now = Stages.await(source.keyspace(name).confirmedTime());
        map(source, name).with(Expiry.at(now.plusSeconds(600))).put("live", 1L);
        map(source, name).with(Expiry.at(now.plusSeconds(5))).put("expired", 1L);
        Path file = export(name);
        map(target, name).put("expired", 2L);
        target.advance(Duration.ofSeconds(20));

        Import.Result result =
                Import.run(target.keyspace(name), file, FileFormat.EXACT, Import.Existing.OVERWRITE, Progress.NONE);

        assertEquals(1, result.keys());
        assertEquals(0, result.origin().orElseThrow().startMillis() - now.toEpochMilli(), 1_000);
        assertEquals(Map.of("live", 1L, "expired", 2L), contents(target, name));
        assertEquals(Optional.of(now.plusSeconds(600)), map(target, name).expiryOf("live"));
    }

    private interface Calls {
        Object call(Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    private static <T> T proxy(Class<T> type, Calls calls) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> calls.call(method, arguments)));
    }

    @Test
    void anOldExportIsMergedOnlyOnRequest() throws IOException, InterruptedException {
        map(source, "causal").put("old", 1L);
        Path file = directory.resolve("old");
        try (OutputStream out = Files.newOutputStream(file)) {
            FileFormat.EXACT.begin(out, new FileFormat.Origin("causal", 0));
            FileFormat.EXACT.write(
                    out,
                    source.keyspace("causal")
                            .records()
                            .read(Cursor.start())
                            .toCompletableFuture()
                            .join()
                            .items());
            FileFormat.EXACT.end(out);
        }
        map(target, "causal").put("new", 2L);

        String refusal = assertThrows(
                        IllegalStateException.class, () -> importInto(target, "causal", file, Import.Existing.MERGE))
                .getMessage();
        assertTrue(refusal.contains("could bring deleted keys back"), refusal);
        importInto(target, "causal", file, Import.Existing.MERGE_ANY_AGE);
        assertEquals(Map.of("old", 1L, "new", 2L), contents(target, "causal"));
    }

    @Test
    void anyChangedOrMissingByteIsFoundBeforeAnythingIsWritten() throws IOException, InterruptedException {
        map(source, "causal").putAll(Map.of("a", 1L, "b", 2L));
        Path file = export("causal");
        byte[] whole = Files.readAllBytes(file);

        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            for (byte[] bytes : List.of(changed, Arrays.copyOf(whole, at))) {
                Files.write(file, bytes);
                assertThrows(
                        IOException.class,
                        () -> importInto(target, "causal", file, Import.Existing.OVERWRITE),
                        "byte " + at);
            }
        }
        assertEquals(Map.of(), contents(target, "causal"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest"})
    void valuesThatWerePassedOverAreNotImported(String name) throws IOException, InterruptedException {
        source.isolate(1);
        TypedMap.of(source.keyspace("causal", 2), Codecs.STRING, Codecs.LONG, Siblings.error())
                .putAll(Map.of("put", 1L, "deleted", 1L));
        source.advance(Duration.ofSeconds(10));
        TypedMap<String, Long> cutOff = map(source, "causal").with(WriteOptions.acks(1));
        cutOff.put("put", 2L);
        cutOff.remove("deleted");
        source.heal();
        source.awaitAllUp();
        source.advance(Duration.ofSeconds(30));

        importInto(target, name, export("causal"), Import.Existing.OVERWRITE);

        assertEquals(Map.of("put", 2L), contents(target, name));
    }

    @Test
    void valuesMoveBetweenModesButSiblingsAreNotPickedSilently() throws IOException, InterruptedException {
        map(source, "latest").put("a", 1L);
        source.plantSiblings("causal", new byte[] {'s'}, new byte[] {'1'}, new byte[] {'2'});

        importInto(target, "agreed", export("latest"), Import.Existing.REFUSE);
        Path siblings = export("causal");
        importInto(target, "causal", siblings, Import.Existing.OVERWRITE);

        assertEquals(Map.of("a", 1L), contents(target, "agreed"));
        assertEquals(
                2,
                target.keyspace("causal")
                        .get(new byte[] {'s'})
                        .toCompletableFuture()
                        .join()
                        .values()
                        .size());
        assertThrows(IOException.class, () -> importInto(target, "latest", siblings, Import.Existing.REFUSE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", "latest", "agreed"})
    void aNodeThatWasDownDuringATruncationBringsNothingBack(String name) throws InterruptedException {
        map(source, name).putAll(ENTRIES);
        source.crash(3);
        source.awaitDown(3);

        assertEquals(ENTRIES.size(), Truncation.runAcceptingMissing(source.keyspace(name), Progress.NONE));
        source.restart(3);
        source.awaitAllUp();
        source.crash(2);

        assertEquals(Map.of(), contents(source, name));
    }

    @Test
    void aLinearizableKeyspaceRefusesAMergeAndKeepsItsLeases() throws IOException, InterruptedException {
        map(source, "agreed").put("lease/job", 1L);
        Leases leases = source.keyspace("agreed").leases();
        leases.acquire("job", "me", Duration.ofMinutes(10), Duration.ZERO)
                .toCompletableFuture()
                .join();
        Path file = export("agreed");

        assertEquals(1, Truncation.run(source.keyspace("agreed"), Progress.NONE));

        assertEquals(1, leases.list().toCompletableFuture().join().size());
        assertThrows(IllegalStateException.class, () -> importInto(source, "agreed", file, Import.Existing.MERGE));
        importInto(target, "agreed", file, Import.Existing.REFUSE);
        assertEquals(Map.of("lease/job", 1L), contents(target, "agreed"));
    }

    @Test
    void aNodeThatMissedTwoTruncationsKeepsLaterWritesOverARestart() {
        source.crash(3);
        source.awaitDown(3);
        assertThrows(IllegalStateException.class, () -> source.truncate("causal"));
        List.of("causal", "latest").forEach(name -> source.truncate(name, 3));
        source.restart(3);
        source.advance(Duration.ofSeconds(5));
        List.of("causal", "latest")
                .forEach(name -> source.keyspace(name)
                        .put(new byte[] {'a'}, new byte[] {'1'}, WriteOptions.all())
                        .toCompletableFuture()
                        .join());
        source.crash(1);
        source.crash(2);
        source.crash(3);
        source.restart(3);
        source.advance(Duration.ofSeconds(30));

        for (String name : List.of("causal", "latest")) {
            assertEquals(
                    1,
                    source.keyspace(name, 3)
                            .get(new byte[] {'a'}, ReadOptions.one())
                            .toCompletableFuture()
                            .join()
                            .values()
                            .size(),
                    name);
        }
    }

    @Test
    void aTruncationBesideAStoppedOwnerIsRefusedUnlessThatIsAccepted() throws InterruptedException {
        Keyspace causal = source.keyspace("causal");
        causal.put(new byte[] {'a'}, new byte[] {'1'}, WriteOptions.all())
                .toCompletableFuture()
                .join();
        source.crash(2);
        Progress virtual = new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void pause(Duration time) {
                source.advance(time);
            }
        };

        String refusal = assertThrows(UnavailableException.class, () -> Truncation.run(causal, virtual))
                .getMessage();
        assertTrue(refusal.contains("--accept-missing"), refusal);
        Truncation.runAcceptingMissing(causal, virtual);
        assertEquals(Map.of(), contents(source, "causal"));
    }

    @Test
    void aTruncationDeletesWhatOnlyOneOwnerHolds() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            source.keyspace("causal")
                    .firstOwners(1)
                    .put(new byte[] {(byte) ('a' + i)}, new byte[] {'1'}, WriteOptions.acks(1))
                    .toCompletableFuture()
                    .join();
        }

        assertEquals(20, Truncation.run(source.keyspace("causal"), Progress.NONE));
        source.advance(Duration.ofMinutes(1));

        assertEquals(Map.of(), contents(source, "causal"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExportHasTheWritesThatOnlyStandInsHeldAtItsStart(boolean restarts) throws IOException, InterruptedException {
        try (TestCluster cluster = withHintsOnTwoOfFive()) {
            if (restarts) {
                List.of(1, 5).forEach(cluster::crash);
                List.of(1, 5).forEach(cluster::restart);
            }
            cluster.heal();

            assertEquals(List.of("100 keys"), exportAt(cluster, 4));
        }
    }

    @Test
    void unreachableNodesAreNamedIfTheyCouldHoldAWriteAlone() throws IOException, InterruptedException {
        try (TestCluster cluster = withHintsOnTwoOfFive()) {
            Records records = cluster.keyspace("causal", 4).records();
            assertEquals(
                    2,
                    records.awaitStandIns(Duration.ZERO)
                            .toCompletableFuture()
                            .join()
                            .size());

            cluster.crash(5);
            cluster.heal();
            cluster.advance(Duration.ofMillis(600));
            assertEquals(List.of("100 keys"), exportAt(cluster, 4));
        }
    }

    @Test
    void anExportIsRefusedWhileUnreachableNodesCouldHoldAWriteAlone() {
        try (TestCluster cluster = withHintsOnTwoOfFive()) {
            String refusal = assertThrows(UnavailableException.class, () -> exportAt(cluster, 4))
                    .getMessage();

            assertTrue(
                    refusal.contains("could miss acknowledged writes") && refusal.contains("--accept-missing"),
                    refusal);
            assertFalse(Files.exists(directory.resolve("backup")));
        }
    }

    private static TestCluster withHintsOnTwoOfFive() {
        TestCluster cluster = TestCluster.start(5, KEYSPACES.subList(0, 1), 3);
        // A node that has just started cannot date an absence, and its export would say so.
        cluster.advance(Duration.ofMinutes(12));
        cluster.partition(List.of(1, 5), List.of(2, 3, 4));
        cluster.advance(Duration.ofSeconds(30));
        LongStream.range(0, 100)
                .forEach(i -> cluster.keyspace("causal", 1)
                        .put(new byte[] {(byte) i}, new byte[] {'1'}, WriteOptions.quorum())
                        .toCompletableFuture()
                        .join());
        return cluster;
    }

    /** The notes of an export, and its number of keys. */
    private List<String> exportAt(TestCluster cluster, int node) throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>();
        long keys = Export.run(
                cluster.keyspace("causal", node), directory.resolve("backup"), FileFormat.EXACT, new Progress() {
                    @Override
                    public void at(long done, double share) {}

                    @Override
                    public void note(String text) {
                        notes.add(text);
                    }

                    @Override
                    public void pause(Duration time) {
                        cluster.advance(time);
                    }
                });
        notes.add(keys + " keys");
        return notes;
    }

    private Path export(String name) throws IOException, InterruptedException {
        Export.run(source.keyspace(name), directory.resolve(name), FileFormat.EXACT, Progress.NONE);
        return directory.resolve(name);
    }

    private static void importInto(TestCluster cluster, String name, Path file, Import.Existing existing)
            throws IOException, InterruptedException {
        Import.run(cluster.keyspace(name), file, FileFormat.EXACT, existing, Progress.NONE);
    }

    private static TypedMap<String, Long> map(TestCluster cluster, String name) {
        return TypedMap.of(cluster.keyspace(name), Codecs.STRING, Codecs.LONG, Siblings.error());
    }

    private static Map<String, Long> contents(TestCluster cluster, String name) {
        Map<String, Long> all = new HashMap<>();
        map(cluster, name).forEach(all::put);
        return all;
    }
}
