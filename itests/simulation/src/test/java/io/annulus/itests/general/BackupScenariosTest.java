package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.admin.Problem;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.ring.Token;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.repair.backup.disk.NodeBackups;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.health.Blocking;
import io.annulus.testkit.wiring.SimulatedAnnulus;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events around backups and restores that random faults rarely arrange. */
@Tag("slow")
class BackupScenariosTest {
    private static final int KEYS = 8;

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final BackupNodes services = new BackupNodes();
    private List<SimulatedAnnulus> nodes;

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
        nodes.get(0).node().skewWall(Duration.ofDays(400));
        restart(0);
        restore(0, frozen());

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
        assertTrue(problem(1).contains("has not finished"), problem(1));
        assertEquals(Optional.empty(), service(1).status().lastGood());
        long deleted = deleteAll("causal");
        assertEquals(0, count("linearizable"));

        restore(1, frozen());

        assertTrue(deleted > 0 && deleted < KEYS);
        assertEquals(KEYS - deleted, count("causal"));
        assertEquals(KEYS, count("linearizable"));
        assertEquals("", problem(1));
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
        restore(0, frozen());
        assertEquals(KEYS - deleted, count("linearizable"));

        await(annulus(0).truncate("linearizable"));
        after.put("linearizable refusalOfJoin", () -> {
            Coroutine.await(keyspace("linearizable").put(new byte[1], new byte[2]));
            Coroutine.await(keyspace("linearizable").delete(new byte[1], WriteOptions.defaults()));
        });
        Path frozen = frozen();
        run(0, () -> service(0).restore(frozen, Set.of("linearizable"), BackupNodes.VIRTUAL));
        assertEquals(KEYS - 1, count("linearizable"));
    }

    @Test
    void aDirectoryThatLacksTheLastBackupIsRefusedAndStuckRetentionIsAProblem() throws IOException {
        start(1, 3_600);
        await(keyspace("default").put(new byte[1], new byte[1]));
        Path old = run(0, () -> service(0).create(BackupNodes.VIRTUAL)).path();
        Path obstacle = Files.createFile(Path.of(old + ".deleted"));
        Path last = run(0, () -> service(0).create(BackupNodes.VIRTUAL)).path();
        assertTrue(problem(0).contains("could not delete"), problem(0));

        Files.move(last, Files.createDirectory(directory.resolve("elsewhere")).resolve("last"));
        assertRefused(last.getFileName().toString(), directory);

        Files.delete(obstacle);
        run(0, () -> service(0).create(BackupNodes.VIRTUAL));
        assertEquals("", problem(0));
    }

    @Test
    void anAbandonedRestoreLetsBackupsRunAndACorruptBackupWritesNothing() throws Exception {
        start(1, 3_600);
        interruptRestore("causal");
        run(0, () -> {
            service(0).abandonRestore();
            return true;
        });
        pass(2);
        Path folder =
                directory.resolve(service(0).status().lastGood().orElseThrow().name());
        byte[] bytes = Files.readAllBytes(folder.resolve("causal.1.annulus"));
        bytes[20] ^= 1;
        Files.write(folder.resolve("causal.1.annulus"), bytes);
        await(annulus(0).truncate("causal"));

        assertRefused("causal.1.annulus fails its checksum", folder);
        assertEquals(0, count("causal"));
    }

    @Test
    void keyspacesThatAreTruncatedOrDroppedMeanwhileDoNotFailABackup() throws URISyntaxException {
        start(1, 3_600);
        restore(0, frozen());
        pass(2);
        after.put("causal readBeyondDoubt", () -> Coroutine.await(annulus(0).truncate("causal")));
        after.put(
                "linearizable readBeyondDoubt", () -> Coroutine.await(annulus(0).dropKeyspace("linearizable")));

        BackupFolder taken = run(0, () -> service(0).create(BackupNodes.VIRTUAL));

        assertEquals(
                Map.of("causal", 0L, "default", 0L, "last-write-wins", (long) KEYS),
                taken.backup().orElseThrow().keys());
    }

    @Test
    void aKeyspaceThatTheRunnerLacksFailsItsBackupAndAnotherNodeTakesOver() {
        start(3, 10);
        nodes.get(0).configure(List.of(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)), Upkeep.USUAL);
        await(annulus(1).createKeyspace(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)));
        restart(0);
        services.command(nodes.get(0), () -> service(0).create(BackupNodes.VIRTUAL));

        until(() -> problem(2).contains("does not serve keyspace 'default'"));
        assertTrue(service(2).status().failure().isPresent());
        until(() -> problem(2).isEmpty());
    }

    @Test
    void aRunnerThatWasCutOffLeavesItsSuccessorsBackupAlone() throws IOException {
        start(3, 10);
        after.put("default readBeyondDoubt", () -> world.network()
                .partition(world.nodes().subList(0, 1), world.nodes().subList(1, 3)));
        until(() -> problem(1).contains("went down"));
        until(() -> problem(1).isEmpty());
        world.network().heal();
        pass(12);
        until(() -> service(1).status().running().isEmpty());

        assertEquals(
                List.of(directory.resolve(
                        service(1).status().lastGood().orElseThrow().name())),
                service(1).list(directory).stream().map(BackupFolder::path).toList());
        assertEquals("", problem(0));
    }

    @Test
    void aRangeInDoubtFailsBackupsSoThatThoseFromBeforeTheLossStay() {
        start(1, 3_600);
        Path good =
                directory.resolve(service(0).status().lastGood().orElseThrow().name());
        SimulatedNode node = nodes.get(0).node();
        node.run(() -> node.storage()
                .integrity()
                .doubts()
                .add(new KeyspaceRange("default", new Token(0, 0), new Token(0, 9))));
        pass(1);

        assertThrows(CompletionException.class, () -> run(0, () -> service(0).create(BackupNodes.VIRTUAL)));
        until(() -> problem(0).contains("in doubt"));
        assertTrue(Files.exists(good));
    }

    @Test
    void aRestoreFromSnapshotsEndsTheSeriesWithoutALinearizableKeyspace() {
        start(3, 3_600);
        world.nodes().forEach(node -> node.store().backUp());
        BackupFolder before = run(0, () -> service(0).create(BackupNodes.VIRTUAL));
        world.nodes().forEach(SimulatedNode::stop);
        for (SimulatedNode node : world.nodes()) {
            node.restore();
            node.store().declareLatest();
            node.restart();
        }
        pass(10);

        BackupFolder later = run(0, () -> service(0).create(BackupNodes.VIRTUAL));
        assertTrue(Files.exists(before.path()) && Files.exists(later.path()));
        assertNotEquals(
                before.backup().orElseThrow().series(),
                later.backup().orElseThrow().series());
    }

    @Test
    void aDirectoryThatIsAheadOfTheRingEndsTheSeries() throws IOException {
        start(1, 3_600);
        String first = service(0).status().lastGood().orElseThrow().name();
        Path rival = Files.move(directory.resolve(first), directory.resolve(first.replaceAll("-1$", "-2")));

        assertThrows(CompletionException.class, () -> run(0, () -> service(0).create(BackupNodes.VIRTUAL)));
        until(() -> problem(0).contains("rolled back or copied"));
        assertEquals(Optional.empty(), service(0).status().lastGood());
        assertTrue(Files.exists(
                run(0, () -> service(0).create(BackupNodes.VIRTUAL)).path()));
        assertTrue(Files.exists(rival));
    }

    @Test
    void tombstonesArePurgedAlthoughBackupsComeWithinEveryQuietTime() {
        start(1, 10, new Upkeep(RepairConfig.defaults(), new TombstoneConfig(24_000, 12_000, 12_000), 0));
        await(keyspace("default").put(new byte[1], new byte[1]));
        assertEquals(1, deleteAll("default"));
        until(() -> annulus(0).tombstones().forgotten() == 1);
    }

    @Test
    void aHungDiskIsReported() {
        start(1, 10);
        after.put("default readBeyondDoubt", () -> Coroutine.pause(Duration.ofMinutes(16)));
        pass(45);
        assertTrue(problem(0).contains("overdue"), problem(0));
        assertTrue(service(0).status().isOverdue());
        pass(900);
        assertTrue(problem(0).contains("no progress"), problem(0));
        until(() -> problem(0).isEmpty());
    }

    @Test
    void backupsGoOnAfterTheClockWasSetBack() throws IOException {
        start(1, 10);
        long before = service(0).status().lastGood().orElseThrow().startMillis();
        nodes.get(0).node().skewWall(Duration.ofDays(-400));
        restart(0);
        assertTrue(service(0).status().isOverdue());
        until(() -> problem(0).isEmpty());

        assertEquals(
                List.of(true),
                service(0).list(directory).stream()
                        .map(folder -> folder.backup().orElseThrow().startMillis() < before)
                        .toList());
    }

    /** @param everySeconds 0 for no backups */
    private void start(int count, int everySeconds) {
        start(count, everySeconds, Upkeep.USUAL);
    }

    private void start(int count, int everySeconds, Upkeep upkeep) {
        StoreKind.MAP.useIn(world);
        nodes = world.addNodes(count).stream()
                .map(machine -> new SimulatedAnnulus(
                        machine, List.of(KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3)), services, upkeep))
                .toList();
        nodes.forEach(node -> services.add(
                node,
                BackupNodes.config(Optional.of(directory).filter(any -> everySeconds > 0), 1_000L * everySeconds, 1),
                new BackupNodes.Observer() {
                    @Override
                    public void called(String keyspace, String method) {
                        Optional.ofNullable(after.remove(keyspace + " " + method))
                                .ifPresent(Runnable::run);
                    }
                }));
        pass(4);
    }

    /** Written in format 9. Never change its files. */
    private Path frozen() throws URISyntaxException {
        return Path.of(getClass().getResource("/backup-format-9").toURI());
    }

    private void interruptRestore(String keyspace) throws URISyntaxException {
        after.put(keyspace + " join", () -> {
            throw new ExportAttempt.Killed();
        });
        restore(0, frozen());
        restart(0);
    }

    private void assertRefused(String reason, Path backup) {
        String message = assertThrows(CompletionException.class, () -> restore(0, backup))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private void restore(int node, Path backup) {
        run(node, () -> service(node).restore(backup, Set.of(), BackupNodes.VIRTUAL));
    }

    private <T> T run(int node, BackupNodes.Command<T> command) {
        return services.command(nodes.get(node), command).getNow(null);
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
        return run(0, () -> Blocking.await(Coroutine.await(stage)));
    }

    private String problem(int node) {
        return annulus(node).diagnose().stream()
                .filter(problem -> problem.kind().equals(Problem.BACKUP))
                .map(Problem::message)
                .collect(Collectors.joining());
    }

    private void restart(int node) {
        nodes.get(node).node().crash();
        nodes.get(node).node().restart();
        pass(4);
    }

    private void until(BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertTrue(second < 90, () -> service(nodes.size() - 1).status().toString());
            pass(1);
        }
    }

    private void pass(int seconds) {
        world.runFor(Duration.ofSeconds(seconds));
    }

    private Keyspace keyspace(String name) {
        return nodes.get(0).keyspace(name).orElseThrow();
    }

    private Annulus annulus(int node) {
        return nodes.get(node).annulus().orElseThrow();
    }

    private NodeBackups service(int node) {
        return services.of(nodes.get(node)).orElseThrow();
    }
}
