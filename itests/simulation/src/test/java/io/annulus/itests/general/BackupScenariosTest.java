package io.annulus.itests.general;

import static io.annulus.itests.general.BackupRing.assertHas;
import static io.annulus.itests.general.BackupRing.frozen;
import static io.annulus.itests.general.BackupRing.hourly;
import static io.annulus.itests.general.BackupRing.withoutPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.WriteOptions;
import io.annulus.api.backup.BackupFolder;
import io.annulus.backup.BackupConfig;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.testkit.wiring.Upkeep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events around backups that random faults rarely arrange. */
@Tag("slow")
class BackupScenariosTest {
    private final BackupRing backups = new BackupRing();
    private SimulatedRing cluster;

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void aDirectoryThatLacksTheLastBackupIsRefusedAndStuckRetentionIsAProblem() throws IOException {
        start(1, 3_600);
        cluster.await(backups.keyspace("default").put(new byte[1], new byte[1]));
        Path old = backups.create(1).path();
        Path obstacle = Files.createFile(Path.of(old + ".deleted"));
        Path last = backups.create(1).path();
        assertTrue(backups.problem(1).contains("could not delete"), backups.problem(1));

        Files.move(last, Files.createDirectory(directory.resolve("elsewhere")).resolve("last"));
        backups.assertRefused(last.getFileName().toString(), directory);

        Files.delete(obstacle);
        backups.create(1);
        assertEquals("", backups.problem(1));
    }

    @Test
    void keyspacesThatAreTruncatedOrDroppedMeanwhileDoNotFailABackup() {
        start(1, 3_600);
        backups.restore(1, frozen());
        cluster.seconds(2);
        backups.after.put(
                "causal hash", () -> Coroutine.await(cluster.annulus(1).truncate("causal")));
        backups.after.put(
                "linearizable hash", () -> Coroutine.await(cluster.annulus(1).dropKeyspace("linearizable")));

        BackupFolder taken = backups.create(1);

        assertEquals(
                Map.of("causal", 0L, "default", 0L, "last-write-wins", 8L),
                taken.backup().orElseThrow().keys());
    }

    @Test
    void aRunnerBacksUpAKeyspaceWhoseFileItLacks() {
        start(3, 10);
        cluster.at(1).configure(List.of(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)), Upkeep.USUAL);
        cluster.await(cluster.annulus(2).createKeyspace(KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 3)));
        backups.restart(1);

        assertTrue(backups.create(1).backup().orElseThrow().keys().containsKey("default"));
        assertEquals("", backups.problem(3));
    }

    @Test
    void aRunnerThatWasCutOffLeavesItsSuccessorsBackupAlone() throws IOException {
        start(3, 10);
        backups.after.put(
                "default purges",
                () -> cluster.world
                        .network()
                        .partition(
                                cluster.world.nodes().subList(0, 1),
                                cluster.world.nodes().subList(1, 3)));
        backups.until(() -> backups.problem(2).contains("went down"));
        backups.until(() -> backups.problem(2).isEmpty());
        cluster.world.network().heal();
        cluster.seconds(12);
        backups.until(() -> backups.service(2).status().running().isEmpty());

        assertEquals(
                List.of(directory.resolve(
                        backups.service(2).status().lastGood().orElseThrow().name())),
                backups.service(2).list(directory).stream()
                        .map(BackupFolder::path)
                        .toList());
        assertEquals("", backups.problem(1));
    }

    @Test
    void tombstonesArePurgedAlthoughBackupsComeWithinEveryQuietTime() {
        start(1, 10, new Upkeep(RepairConfig.defaults(), new TombstoneConfig(24_000, 12_000, 12_000), 0));
        cluster.await(backups.keyspace("default").put(new byte[1], new byte[1]));
        cluster.await(backups.keyspace("default").delete(new byte[1], WriteOptions.overwriting()));
        backups.until(() -> cluster.annulus(1).tombstones().forgotten() == 1);
    }

    @Test
    void aHungDiskIsReported() {
        start(1, 10);
        backups.after.put("default hash", () -> Coroutine.pause(Duration.ofMinutes(16)));
        cluster.seconds(45);
        assertTrue(backups.problem(1).contains("overdue"), backups.problem(1));
        assertTrue(backups.service(1).status().isOverdue());
        cluster.seconds(900);
        assertTrue(backups.problem(1).contains("no progress"), backups.problem(1));
        backups.until(() -> backups.problem(1).isEmpty());
    }

    @Test
    void backupsGoOnAfterTheClockWasSetBack() throws IOException {
        start(1, 10);
        long before = backups.service(1).status().lastGood().orElseThrow().startMillis();
        cluster.node(1).skewWall(Duration.ofDays(-400));
        backups.restart(1);
        assertTrue(backups.service(1).status().isOverdue());
        backups.until(() -> backups.problem(1).isEmpty());

        assertEquals(
                List.of(true),
                backups.service(1).list(directory).stream()
                        .map(folder -> folder.backup().orElseThrow().startMillis() < before)
                        .toList());
    }

    @Test
    void theLossOfTheLastNodeWithAPathIsReportedUntilTheSeriesIsEnded() {
        cluster = backups.start(
                SimulatedRing.of(3),
                node -> node == 3 ? BackupNodes.config(Optional.of(directory), 10_000, 1) : withoutPath());
        backups.lastGood(1);
        cluster.seconds(60);
        assertEquals("", backups.problem(1));

        cluster.stop(3);
        backups.until(() -> backups.problem(1).contains("check that another has a path"));
        assertTrue(backups.service(2).status().isOverdue());

        backups.run(1, () -> {
            backups.service(1).endSeries();
            return true;
        });
        backups.until(() -> (backups.problem(1) + backups.problem(2)).isEmpty());
    }

    @Test
    void aLastGoodBackupThatHasVanishedIsReportedUntilItIsBack(@TempDir Path elsewhere) throws IOException {
        start(1, 3_600);
        Path good = directory.resolve(backups.lastGood(1));

        Path away = Files.move(good, elsewhere.resolve("away"));
        backups.until(() -> backups.problem(1).contains("has vanished"));

        Files.move(away, directory.resolve("renamed-to-keep-it"));
        backups.until(() -> backups.problem(1).isEmpty());
    }

    @Test
    void anExcludedNameThatIsNoKeyspaceIsReported() {
        BackupConfig usual = hourly(directory, 1);
        cluster = backups.start(
                SimulatedRing.of(1),
                node -> new BackupConfig(usual.directory(), usual.schedule(), 1, Set.of("cache"), 1, 1, usual.group()));
        assertHas(backups.problem(1), "does not exist: [cache]");

        cluster.await(cluster.annulus(1).createKeyspace("cache", Map.of()));

        backups.until(() -> backups.problem(1).isEmpty());
        assertEquals(
                Set.of("default"),
                backups.create(1).backup().orElseThrow().keys().keySet());
    }

    /** @param everySeconds 0 for no backups */
    private void start(int count, int everySeconds) {
        start(count, everySeconds, Upkeep.USUAL);
    }

    private void start(int count, int everySeconds, Upkeep upkeep) {
        cluster = backups.start(
                SimulatedRing.of(count).seed(1).upkeep(upkeep),
                node -> everySeconds == 0
                        ? withoutPath()
                        : BackupNodes.config(Optional.of(directory), 1_000L * everySeconds, 1));
    }
}
