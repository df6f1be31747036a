package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.admin.Problem;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.ring.Token;
import io.annulus.repair.RepairConfig;
import io.annulus.repair.backup.disk.NodeBackups;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.health.Blocking;
import io.annulus.testkit.wiring.Upkeep;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events around backups and restores that random faults rarely arrange. */
@Tag("slow")
class BackupScenariosTest {
    private static final int KEYS = 8;

    private final BackupNodes services = new BackupNodes();
    private SimulatedRing cluster;

    /** Runs once, after the call of {@code Records} that its key names. */
    private final Map<String, Runnable> after = new HashMap<>();

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        services.close();
    }

    @Test
    void theFrozenBackupIsRestoredWithItsDefinitionsAlthoughItIsOlderThanTheTombstones() throws URISyntaxException {
        start(1, 0);
        cluster.node(1).skewWall(Duration.ofDays(400));
        restart(1);
        restore(1, frozen());

        for (String keyspace : List.of("causal", "last-write-wins", "linearizable")) {
            assertEquals(keyspace, keyspace(keyspace).settings().modeText());
            assertEquals("true", keyspace(keyspace).records().configuration().get("feed"));
            assertEquals(4096, keyspace(keyspace).settings().maxValueBytes());
            assertEquals(KEYS, count(keyspace));
        }
        assertRefused("already has keys", frozen());
    }

    @Test
    void anInterruptedRestoreStopsBackupsAndContinuesElsewhereWithoutUndoingDeletes() throws URISyntaxException {
        start(3, 10);
        interruptRestore("causal");
        assertTrue(problem(2).contains("has not finished"), problem(2));
        assertEquals(Optional.empty(), service(2).status().lastGood());
        long deleted = deleteAll("causal");
        assertEquals(0, count("linearizable"));

        restore(2, frozen());

        assertTrue(deleted > 0 && deleted < KEYS);
        assertEquals(KEYS - deleted, count("causal"));
        assertEquals(KEYS, count("linearizable"));
        assertEquals("", problem(2));
    }

    @Test
    void deletesInALinearizableKeyspacePrevailOverARestoreButReadsAndFailedConditionsDoNot() throws URISyntaxException {
        start(1, 0);
        interruptRestore("linearizable");
        assertTrue(count("linearizable") < KEYS);
        long deleted = deleteAll("linearizable");
        for (byte key = 0; key < KEYS; key++) {
            assertFalse(await(keyspace("linearizable").deleteIf(new byte[] {key}, Expected.version(7)))
                    .applied());
        }
        restore(1, frozen());
        assertEquals(KEYS - deleted, count("linearizable"));

        await(cluster.annulus(1).truncate("linearizable"));
        after.put("linearizable refusalOfJoin", () -> {
            Coroutine.await(keyspace("linearizable").put(new byte[1], new byte[2]));
            Coroutine.await(keyspace("linearizable").delete(new byte[1], WriteOptions.defaults()));
        });
        Path frozen = frozen();
        run(1, () -> service(1).restore(frozen, Set.of("linearizable"), BackupNodes.VIRTUAL));
        assertEquals(KEYS - 1, count("linearizable"));
    }

    @Test
    void aDirectoryThatLacksTheLastBackupIsRefusedAndStuckRetentionIsAProblem() throws IOException {
        start(1, 3_600);
        await(keyspace("default").put(new byte[1], new byte[1]));
        Path old = run(1, () -> service(1).create(BackupNodes.VIRTUAL)).path();
        Path obstacle = Files.createFile(Path.of(old + ".deleted"));
        Path last = run(1, () -> service(1).create(BackupNodes.VIRTUAL)).path();
        assertTrue(problem(1).contains("could not delete"), problem(1));

        Files.move(last, Files.createDirectory(directory.resolve("elsewhere")).resolve("last"));
        assertRefused(last.getFileName().toString(), directory);

        Files.delete(obstacle);
        run(1, () -> service(1).create(BackupNodes.VIRTUAL));
        assertEquals("", problem(1));
    }

    @Test
    void anAbandonedRestoreLetsBackupsRunAndACorruptBackupWritesNothing() throws Exception {
        start(1, 3_600);
        interruptRestore("causal");
        run(1, () -> {
            service(1).abandonRestore();
            return true;
        });
        cluster.seconds(2);
        Path folder =
                directory.resolve(service(1).status().lastGood().orElseThrow().name());
        byte[] bytes = Files.readAllBytes(folder.resolve("causal.1.annulus"));
        bytes[20] ^= 1;
        Files.write(folder.resolve("causal.1.annulus"), bytes);
        await(cluster.annulus(1).truncate("causal"));

        assertRefused("causal.1.annulus fails its checksum", folder);
        assertEquals(0, count("causal"));
    }

    @Test
    void keyspacesThatAreTruncatedOrDroppedMeanwhileDoNotFailABackup() throws URISyntaxException {
        start(1, 3_600);
        restore(1, frozen());
        cluster.seconds(2);
        after.put(
                "causal readBeyondDoubt",
                () -> Coroutine.await(cluster.annulus(1).truncate("causal")));
        after.put(
                "linearizable readBeyondDoubt",
                () -> Coroutine.await(cluster.annulus(1).dropKeyspace("linearizable")));

        BackupFolder taken = run(1, () -> service(1).create(BackupNodes.VIRTUAL));

        assertEquals(
                Map.of("causal", 0L, "default", 0L, "last-write-wins", (long) KEYS),
                taken.backup().orElseThrow().keys());
    }

    @Test
    void aKeyspaceThatTheRunnerLacksFailsItsBackupAndAnotherNodeTakesOver() {
        start(3, 10);
        cluster.at(1).configure(List.of(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)), Upkeep.USUAL);
        await(cluster.annulus(2).createKeyspace(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)));
        restart(1);
        services.command(cluster.at(1), () -> service(1).create(BackupNodes.VIRTUAL));

        until(() -> problem(3).contains("does not serve keyspace 'default'"));
        assertTrue(service(3).status().failure().isPresent());
        until(() -> problem(3).isEmpty());
    }

    @Test
    void aRunnerThatWasCutOffLeavesItsSuccessorsBackupAlone() throws IOException {
        start(3, 10);
        after.put("default readBeyondDoubt", () -> cluster.world
                .network()
                .partition(
                        cluster.world.nodes().subList(0, 1),
                        cluster.world.nodes().subList(1, 3)));
        until(() -> problem(2).contains("went down"));
        until(() -> problem(2).isEmpty());
        cluster.world.network().heal();
        cluster.seconds(12);
        until(() -> service(2).status().running().isEmpty());

        assertEquals(
                List.of(directory.resolve(
                        service(2).status().lastGood().orElseThrow().name())),
                service(2).list(directory).stream().map(BackupFolder::path).toList());
        assertEquals("", problem(1));
    }

    @Test
    void aRangeInDoubtFailsBackupsSoThatThoseFromBeforeTheLossStay() {
        start(1, 3_600);
        Path good =
                directory.resolve(service(1).status().lastGood().orElseThrow().name());
        SimulatedNode node = cluster.node(1);
        node.run(() -> node.storage()
                .integrity()
                .doubts()
                .add(new KeyspaceRange("default", new Token(0, 0), new Token(0, 9))));
        cluster.seconds(1);

        assertThrows(CompletionException.class, () -> run(1, () -> service(1).create(BackupNodes.VIRTUAL)));
        until(() -> problem(1).contains("in doubt"));
        assertTrue(Files.exists(good));
    }

    @Test
    void aRestoreFromSnapshotsEndsTheSeriesWithoutALinearizableKeyspace() {
        start(3, 3_600);
        cluster.backUp();
        BackupFolder before = run(1, () -> service(1).create(BackupNodes.VIRTUAL));
        cluster.world.nodes().forEach(SimulatedNode::stop);
        cluster.restoreAll();
        cluster.seconds(10);

        BackupFolder later = run(1, () -> service(1).create(BackupNodes.VIRTUAL));
        assertTrue(Files.exists(before.path()) && Files.exists(later.path()));
        assertNotEquals(
                before.backup().orElseThrow().series(),
                later.backup().orElseThrow().series());
    }

    @Test
    void aDirectoryThatIsAheadOfTheRingEndsTheSeries() throws IOException {
        start(1, 3_600);
        String first = service(1).status().lastGood().orElseThrow().name();
        Path rival = Files.move(directory.resolve(first), directory.resolve(first.replaceAll("-1$", "-2")));

        assertThrows(CompletionException.class, () -> run(1, () -> service(1).create(BackupNodes.VIRTUAL)));
        until(() -> problem(1).contains("rolled back or copied"));
        assertEquals(Optional.empty(), service(1).status().lastGood());
        assertTrue(Files.exists(
                run(1, () -> service(1).create(BackupNodes.VIRTUAL)).path()));
        assertTrue(Files.exists(rival));
    }

    @Test
    void tombstonesArePurgedAlthoughBackupsComeWithinEveryQuietTime() {
        start(1, 10, new Upkeep(RepairConfig.defaults(), new TombstoneConfig(24_000, 12_000, 12_000), 0));
        await(keyspace("default").put(new byte[1], new byte[1]));
        assertEquals(1, deleteAll("default"));
        until(() -> cluster.annulus(1).tombstones().forgotten() == 1);
    }

    @Test
    void aHungDiskIsReported() {
        start(1, 10);
        after.put("default readBeyondDoubt", () -> Coroutine.pause(Duration.ofMinutes(16)));
        cluster.seconds(45);
        assertTrue(problem(1).contains("overdue"), problem(1));
        assertTrue(service(1).status().isOverdue());
        cluster.seconds(900);
        assertTrue(problem(1).contains("no progress"), problem(1));
        until(() -> problem(1).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"last-write-wins", "linearizable"})
    void aBackupKeepsItsGreatestTtlAndRestoresOnlyWhatHasNotExpired(String mode) {
        start(1, 3_600);
        await(cluster.annulus(1).createKeyspace("brief", Map.of("mode", mode, "maxTtlMillis", "60000")));
        await(keyspace("brief").put(new byte[] {0}, new byte[] {0}));
        Path backup = run(1, () -> service(1).create(BackupNodes.VIRTUAL)).path();
        await(cluster.annulus(1).truncate("brief"));
        await(cluster.annulus(1).changeKeyspace("brief", Map.of("maxTtlMillis", "1000")));
        assertRefused("maxTtlMillis = 1000", backup);

        await(cluster.annulus(1).dropKeyspace("brief"));
        restore(1, backup);
        assertEquals("60000", keyspace("brief").records().configuration().get("maxTtlMillis"));
        assertEquals(1, deleteAll("brief"));

        cluster.seconds(175);
        restore(1, backup);
        assertEquals(0, count("brief"));
    }

    @Test
    void backupsGoOnAfterTheClockWasSetBack() throws IOException {
        start(1, 10);
        long before = service(1).status().lastGood().orElseThrow().startMillis();
        cluster.node(1).skewWall(Duration.ofDays(-400));
        restart(1);
        assertTrue(service(1).status().isOverdue());
        until(() -> problem(1).isEmpty());

        assertEquals(
                List.of(true),
                service(1).list(directory).stream()
                        .map(folder -> folder.backup().orElseThrow().startMillis() < before)
                        .toList());
    }

    /** @param everySeconds 0 for no backups */
    private void start(int count, int everySeconds) {
        start(count, everySeconds, Upkeep.USUAL);
    }

    private void start(int count, int everySeconds, Upkeep upkeep) {
        cluster = SimulatedRing.of(count).seed(1).seams(services).upkeep(upkeep).boot();
        cluster.nodes()
                .forEach(node -> services.add(
                        node,
                        BackupNodes.config(
                                Optional.of(directory).filter(any -> everySeconds > 0), 1_000L * everySeconds, 1),
                        new BackupNodes.Observer() {
                            @Override
                            public void called(String keyspace, String method) {
                                Optional.ofNullable(after.remove(keyspace + " " + method))
                                        .ifPresent(Runnable::run);
                            }
                        }));
        cluster.seconds(4);
    }

    /** Written in format 9. Never change its files. */
    private Path frozen() throws URISyntaxException {
        return Path.of(getClass().getResource("/backup-format-9").toURI());
    }

    private void interruptRestore(String keyspace) throws URISyntaxException {
        after.put(keyspace + " join", () -> {
            throw new ExportAttempt.Killed();
        });
        restore(1, frozen());
        restart(1);
    }

    private void assertRefused(String reason, Path backup) {
        String message = assertThrows(CompletionException.class, () -> restore(1, backup))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private void restore(int node, Path backup) {
        run(node, () -> service(node).restore(backup, Set.of(), BackupNodes.VIRTUAL));
    }

    private <T> T run(int node, BackupNodes.Command<T> command) {
        return services.command(cluster.at(node), command).getNow(null);
    }

    private List<byte[]> present(String keyspace) {
        return IntStream.range(0, KEYS)
                .mapToObj(key -> new byte[] {(byte) key})
                .filter(key -> await(keyspace(keyspace).get(key)).values().stream()
                        .anyMatch(value -> Arrays.equals(key, value)))
                .toList();
    }

    private long count(String keyspace) {
        return present(keyspace).size();
    }

    private long deleteAll(String keyspace) {
        return await(keyspace(keyspace).deleteAll(present(keyspace), WriteOptions.overwriting()))
                .size();
    }

    private <T> T await(CompletionStage<T> stage) {
        return run(1, () -> Blocking.await(Coroutine.await(stage)));
    }

    private String problem(int node) {
        return String.join("", cluster.problems(node, Problem.BACKUP));
    }

    private void restart(int node) {
        cluster.node(node).crash();
        cluster.node(node).restart();
        cluster.seconds(4);
    }

    private void until(BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertTrue(
                    second < 90, () -> service(cluster.nodes().size()).status().toString());
            cluster.seconds(1);
        }
    }

    private Keyspace keyspace(String name) {
        return cluster.at(1).keyspace(name).orElseThrow();
    }

    private NodeBackups service(int node) {
        return services.of(cluster.at(node)).orElseThrow();
    }
}
