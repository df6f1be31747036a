package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.backup.BackupFolder;
import io.annulus.api.cluster.Endpoint;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that was restored, cloned or rolled back begins a series of its own. An ordinary restart or move does not. */
@Tag("slow")
class BackupLineageTest {
    private final BackupRing backups = new BackupRing();
    private SimulatedRing cluster;

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void aRestoreFromSnapshotsEndsTheSeriesWithoutALinearizableKeyspace() {
        start(3, 3_600);
        cluster.backUp();
        BackupFolder before = backups.create(1);
        cluster.world.nodes().forEach(SimulatedNode::stop);
        cluster.restoreAll();
        cluster.seconds(10);

        BackupFolder later = backups.create(1);
        assertTrue(Files.exists(before.path()) && Files.exists(later.path()));
        assertNotEquals(
                before.backup().orElseThrow().series(),
                later.backup().orElseThrow().series());
    }

    @Test
    void aLocalDirectoryWithOnlyTheSeriesBeforeARestoreIsRefused() throws IOException {
        List<Path> local = List.of(
                Files.createDirectory(directory.resolve("1")),
                Files.createDirectory(directory.resolve("2")),
                Files.createDirectory(directory.resolve("3")));
        cluster = backups.start(SimulatedRing.of(3).seed(1), node -> BackupRing.hourly(local.get(node - 1), 2));
        backups.fill(SimulatedRing.KEYSPACE, 4);
        cluster.backUp();
        cluster.all().forEach(backups::create);
        cluster.world.nodes().forEach(SimulatedNode::stop);
        cluster.restoreAll();
        cluster.seconds(10);
        String last = backups.lastGood(1);
        int other = Files.exists(local.get(0).resolve(last)) ? 2 : 1;

        BackupRing.assertHas(
                backups.refusal(other, () -> backups.service(other).verify(local.get(other - 1), BackupNodes.VIRTUAL)),
                "lacks the last backup, " + last);
    }

    @Test
    void aDirectoryThatIsAheadOfTheRingEndsTheSeries() throws IOException {
        start(1, 3_600);
        String first = backups.lastGood(1);
        Path rival = Files.move(directory.resolve(first), directory.resolve(first.replaceAll("-1$", "-2")));

        assertThrows(
                CompletionException.class,
                () -> backups.run(1, () -> backups.service(1).create(BackupNodes.VIRTUAL)));
        backups.until(() -> backups.problem(1).contains("rolled back or copied"));
        assertEquals(Optional.empty(), backups.service(1).status().lastGood());
        assertTrue(Files.exists(backups.create(1).path()));
        assertTrue(Files.exists(rival));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 90})
    void aClusterOnCopiesOfItsDirectoriesBeginsASeries(int secondsLater) {
        start(3, 3_600);
        BackupFolder original = backups.create(1);

        cluster.stop(1, 2, 3);
        cluster.all().forEach(node -> cluster.node(node).store().move());
        cluster.start(1, 2, 3);
        cluster.seconds(secondsLater);
        if (secondsLater > 60) {
            cluster.all().forEach(backups::restart);
        }

        assertNewSeries(original);
    }

    /** A block-level copy of a volume looks like the original. */
    @Test
    void aClusterWithOtherAddressesAndSeedsBeginsASeries() {
        start(3, 3_600);
        BackupFolder original = backups.create(1);
        List<Endpoint> seeds =
                IntStream.of(11, 12, 13).mapToObj(SimulatedWorld::endpoint).toList();

        cluster.stop(1, 2, 3);
        cluster.all().forEach(node -> cluster.node(node).moveTo(seeds.get(node - 1), seeds));
        cluster.start(1, 2, 3);
        cluster.seconds(5);

        assertNewSeries(original);
    }

    @Test
    void theSeriesOutlastsAPowerCutAndTheMoveOfOneNode() {
        start(3, 3_600);
        BackupFolder before = backups.create(1);

        cluster.powerCycleAll();
        cluster.stop(1);
        cluster.node(1).store().move();
        cluster.node(1).moveTo(SimulatedWorld.endpoint(11), List.of(SimulatedWorld.endpoint(2)));
        cluster.start(1);
        cluster.seconds(70);

        assertEquals(seriesOf(before), seriesOf(backups.create(1)));
        assertFalse(Files.exists(before.path()));
    }

    private void assertNewSeries(BackupFolder original) {
        BackupFolder first = backups.create(2);
        BackupFolder second = backups.create(2);

        assertNotEquals(seriesOf(original), seriesOf(first));
        assertEquals(seriesOf(first), seriesOf(second));
        assertTrue(Files.exists(original.path()));
    }

    private static String seriesOf(BackupFolder folder) {
        return folder.backup().orElseThrow().series();
    }

    private void start(int count, int everySeconds) {
        cluster = backups.start(
                SimulatedRing.of(count).seed(1),
                node -> BackupNodes.config(Optional.of(directory), 1_000L * everySeconds, 1));
        backups.lastGood(1);
    }
}
