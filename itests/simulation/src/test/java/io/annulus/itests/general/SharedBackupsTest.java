package io.annulus.itests.general;

import static io.annulus.itests.general.BackupRing.assertHas;
import static io.annulus.itests.general.BackupRing.bytes;
import static io.annulus.itests.general.BackupRing.hourly;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expiry;
import io.annulus.api.WriteOptions;
import io.annulus.backup.BackupConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes that see a directory share the slices of its backups, and copy only what has changed. */
@Tag("slow")
class SharedBackupsTest {
    private static final int KEYS = 300;
    private static final int SLICES = 32;

    private final BackupRing backups = new BackupRing();

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void everyNodeWritesAboutItsShareAndRestoresAPart() {
        SimulatedRing ring = filled(4, node -> hourly(directory, SLICES));

        Path backup = backups.create(1).path();
        assertEquals(Set.of(1, 2, 3, 4), backups.pages.keySet());
        assertTrue(Collections.max(backups.pages.values()) <= 10, backups.pages::toString);

        ring.await(ring.annulus(1).truncate("default"));
        backups.restore(2, backup);
        ring.all().forEach(node -> assertTrue(backups.calls.containsKey(node + " join"), backups.calls::toString));
        assertEquals(KEYS, backups.filled("default", KEYS));
    }

    @Test
    void withLocalDirectoriesOneNodeWritesAll() throws IOException {
        for (int node = 1; node <= 3; node++) {
            Files.createDirectory(directory.resolve("n" + node));
        }
        filled(3, node -> hourly(directory.resolve("n" + node), SLICES));
        assertEquals(KEYS, backups.create(2).backup().orElseThrow().totalKeys());
        assertEquals(Map.of(2, SLICES), backups.pages);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theDeathOfTheLeaderOrOfAnotherNodeRepeatsOnlyItsUnfinishedSlices(int victim) {
        SimulatedRing ring = filled(4, node -> hourly(directory, SLICES));
        String before = backups.lastGood(2);
        backups.writing = node -> {
            Coroutine.pause(Duration.ofSeconds(1));
            if (node == victim && backups.pages.getOrDefault(node, 0) == 4) {
                ring.node(victim).crash();
            }
        };
        long startMillis = ring.node(2).time().wallMillis();

        backups.create(1);
        backups.until(() -> !backups.lastGood(2).equals(before));

        int written =
                backups.pages.values().stream().mapToInt(Integer::intValue).sum();
        assertTrue(written <= SLICES + 2, backups.pages::toString);
        assertTrue(backups.service(2).status().lastGood().orElseThrow().startMillis() < startMillis + 2_000);
        assertEquals(1, backups.run(2, () -> backups.service(2).list(directory)).size());
        ring.await(ring.annulus(2).truncate("default", Set.of(ring.id(victim))));
        backups.restore(2, directory);
        assertEquals(KEYS, backups.filled("default", KEYS));
    }

    @Test
    void aSliceThatFailsIsRepeatedAlone() {
        filled(2, node -> hourly(directory, SLICES));
        Set<Integer> failed = new HashSet<>();
        backups.writing = node -> {
            if (backups.pages.getOrDefault(node, 0) == 3 && failed.add(node)) {
                throw new IOException("Stale file handle");
            }
        };

        assertEquals(KEYS, backups.create(1).backup().orElseThrow().totalKeys());

        assertEquals(Set.of(1, 2), failed);
        assertEquals(SLICES, backups.pages.get(1) + backups.pages.get(2));
    }

    @ParameterizedTest
    @CsvSource({"1, causal", "3, causal", "3, last-write-wins", "3, linearizable"})
    @Tag("thorough")
    void onlyChangedSlicesAreCopiedAndTheBackupOutlivesTheOneBefore(int nodes, String mode) throws IOException {
        SimulatedRing ring = filled(nodes, node -> hourly(directory, SLICES));
        ring.await(ring.annulus(1).createKeyspace("data", Map.of("mode", mode)));
        ring.seconds(2);
        backups.fill("data", KEYS);
        ring.seconds(10);
        Path first = backups.create(1).path();
        ring.await(backups.keyspace("data").delete(bytes("k0"), WriteOptions.overwriting()));
        Files.write(first.resolve("default.7.annulus"), new byte[] {1}, StandardOpenOption.WRITE);
        backups.pages.clear();

        backups.create(1);

        assertEquals(
                2, backups.pages.values().stream().mapToInt(Integer::intValue).sum());
        assertFalse(Files.exists(first));
        List.of("default", "data").forEach(name -> ring.await(ring.annulus(1).truncate(name)));
        backups.restore(1, directory);
        assertEquals(
                List.of((long) KEYS, KEYS - 1L),
                List.of(backups.filled("default", KEYS), backups.filled("data", KEYS)));
    }

    @Test
    void aNodeThatFailsAndThenFallsSilentHoldsUpNothing() {
        SimulatedRing ring = filled(2, node -> hourly(directory, SLICES));
        backups.writing = node -> {
            Coroutine.pause(Duration.ofMillis(370));
            if (node == 2) {
                ring.world.after(Duration.ofMillis(20), () -> ring.node(2).run(backups.service(2)::close));
                throw new IOException("Stale file handle");
            }
        };

        assertEquals(KEYS, backups.create(1).backup().orElseThrow().totalKeys());
    }

    /** The owners' hashes do not depend on the time, so they match a file without the value. */
    @Test
    void aSliceThatWasReadUnderAClockThatWasAheadIsNotReused() {
        SimulatedRing ring = filled(1, node -> hourly(directory, SLICES));
        ring.await(backups.keyspace("default")
                .withExpiry(Expiry.at(Instant.ofEpochMilli(ring.node(1).time().wallMillis() + 1_200_000)))
                .put(bytes("brief"), bytes("v")));
        ring.node(1).skewWall(Duration.ofMinutes(30));
        backups.restart(1);
        assertEquals(KEYS, backups.create(1).backup().orElseThrow().totalKeys());
        ring.node(1).skewWall(Duration.ZERO);
        backups.restart(1);
        assertTrue(ring.await(backups.keyspace("default").get(bytes("brief")))
                .value()
                .isPresent());

        assertEquals(KEYS + 1, backups.create(1).backup().orElseThrow().totalKeys());
    }

    @Test
    void aBackupWhoseSeriesEndsLeavesNoFolder() {
        SimulatedRing ring = filled(1, node -> hourly(directory, SLICES));
        backups.after.put("default read", () -> {
            backups.service(1).endSeries();
            Coroutine.pause(Duration.ofSeconds(2));
        });

        assertThrows(CancellationException.class, () -> backups.create(1));

        ring.seconds(10);
        assertEquals(
                List.of(),
                backups.run(1, () -> backups.service(1).list(directory)).stream()
                        .flatMap(folder -> folder.fault().stream())
                        .toList());
    }

    @Test
    void aLastGoodBackupThatFailsItsVerificationIsAProblemUntilTheNextOne() throws IOException {
        filled(1, node -> hourly(directory, SLICES));
        Path backup = backups.create(1).path();
        Files.write(backup.resolve("default.0.annulus"), new byte[] {1}, StandardOpenOption.WRITE);

        backups.refusal(1, () -> backups.service(1).verify(directory, BackupNodes.VIRTUAL));

        assertHas(backups.problem(1), "has failed its verification");
        backups.create(1);
        assertEquals("", backups.problem(1));
    }

    /** Another node's copy of the folder is sound. */
    @Test
    void aVerificationReadsOnlyTheFolderThatWasNamed() throws IOException {
        Path own = Files.createDirectory(directory.resolve("own"));
        Path other = Files.createDirectory(directory.resolve("other"));
        filled(3, node -> hourly(node == 1 ? own : other, SLICES));
        Path backup = backups.create(1).path();
        Path copy = Files.createDirectory(other.resolve(backup.getFileName()));
        try (Stream<Path> files = Files.list(backup)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.write(backup.resolve("default.0.annulus"), new byte[] {1}, StandardOpenOption.WRITE);

        assertHas(
                backups.refusal(1, () -> backups.service(1).verify(backup, BackupNodes.VIRTUAL)), "fails its checksum");
    }

    /** A ring whose first backup was taken before it had keys. */
    private SimulatedRing filled(int nodes, IntFunction<BackupConfig> configs) {
        SimulatedRing ring = backups.start(SimulatedRing.of(nodes), configs);
        backups.lastGood(1);
        backups.fill("default", KEYS);
        backups.pages.clear();
        return ring;
    }
}
