package io.annulus.itests.general;

import static io.annulus.itests.general.BackupRing.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.backup.Backup;
import io.annulus.api.backup.BackupGap;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.backup.BackupConfig;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled backups of a ring in which ten nodes are always down. The property {@code annulus.backup.nodes} sets its size, from 30. */
@Tag("thorough")
class LargeRingBackupsTest {
    private static final int SIZE = Integer.getInteger("annulus.backup.nodes", 30);
    private static final int DOWN = 10;
    private static final int KEYS = 2_000;

    /** A backup first waits a minute for the absent nodes. */
    private static final Duration PERIOD = Duration.ofSeconds(100);

    private final BackupRing backups = new BackupRing();
    private SimulatedRing ring;

    @TempDir
    Path directory;

    @AfterEach
    void endThreads() {
        backups.close();
    }

    @Test
    void everyScheduledBackupEndsAndNamesExactlyItsGaps() {
        ring = MeasuredRings.atScale(Long.getLong("annulus.seed", 1), SIZE, KeyspaceMode.CAUSAL)
                .seams(backups.services)
                .start();
        backups.ring = ring;
        backups.fill(MeasuredRings.SCALE, KEYS);
        List<Integer> first = crashTen(List.of());
        ring.awaitAllUp();
        long every = PERIOD.toMillis();
        BackupConfig.Schedule schedule =
                new BackupConfig.Schedule(every, (ring.node(1).time().wallMillis() - 1_000) % every, 3 * every);
        backups.serve(
                ring, node -> new BackupConfig(Optional.of(directory), schedule, 1, Set.of(), 2, 1, Optional.empty()));

        Backup one = awaitBackup(1, first);
        Backup two = awaitBackup(2, first);
        List<Integer> second = crashTen(first);
        first.forEach(node -> ring.node(node).restart());
        Backup three = awaitBackup(3, second);

        long period = schedule.periodOf(one.startMillis());
        assertEquals(period + 1, schedule.periodOf(two.startMillis()));
        assertEquals(period + 2, schedule.periodOf(three.startMillis()));
    }

    /** They include all owners of one key and two of another, because random nodes of a large ring may share no arc. Node 1 and the voters stay. */
    private List<Integer> crashTen(List<Integer> spared) {
        List<Integer> candidates = ring.except(spared).stream()
                .filter(node -> node > 1 && !ring.ring(1).voters().contains(ring.member(node)))
                .toList();
        Stream<Integer> owners = keys().map(ring::owners)
                .filter(candidates::containsAll)
                .limit(2)
                .flatMap(List::stream)
                .limit(5);
        Stream<Integer> others = new SplittableRandom(ring.world.seed())
                .ints(100 * DOWN, 0, candidates.size())
                .mapToObj(candidates::get);
        List<Integer> down =
                Stream.concat(owners, others).distinct().limit(DOWN).toList();
        assertEquals(DOWN, down.size());
        down.forEach(node -> ring.node(node).crash());
        return down;
    }

    private Backup awaitBackup(int number, List<Integer> down) {
        Optional<BackupStatus.Attempt> before = backups.service(1).status().lastIncomplete();
        assertTrue(
                ring.within(
                        PERIOD.multipliedBy(2),
                        () -> !backups.service(1).status().lastIncomplete().equals(before)),
                () -> backups.service(1).status().toString());
        Path folder = directory.resolve(
                backups.service(1).status().lastIncomplete().orElseThrow().name());
        Backup backup = backups.run(1, () -> backups.service(1).list(folder))
                .get(0)
                .backup()
                .orElseThrow();
        List<BackupGap> gaps = backups.run(1, () -> backups.service(1).gaps(folder));
        System.out.printf(
                Locale.ROOT,
                "Backup %d of %d nodes ended after %d s, with %d keys and %d gaps in %d arcs. %d nodes have written slices.%n",
                backup.number(),
                SIZE,
                (ring.node(1).time().wallMillis() - backup.startMillis()) / 1_000,
                backup.totalKeys(),
                gaps.size(),
                1 << ring.ring(1).arcBits(),
                backups.pages.size());

        assertEquals(number, backup.number());
        assertEquals(expectedGaps(down), gaps);
        assertEquals(keys().filter(key -> !down.containsAll(ring.owners(key))).count(), backup.totalKeys());
        assertEquals(Optional.empty(), backups.service(1).status().lastGood());
        return backup;
    }

    private List<BackupGap> expectedGaps(List<Integer> down) {
        Ring layout = ring.ring(1);
        List<BackupGap> gaps = new ArrayList<>();
        for (int index = 0; index < 1 << layout.arcBits(); index++) {
            TokenPrefix arc = new TokenPrefix(layout.arcBits(), index);
            List<Integer> absent = down.stream()
                    .filter(node -> layout.replicas(
                                    arc.first(), ring.keyspace(1).settings())
                            .read()
                            .isOwner(ring.id(node)))
                    .toList();
            if (absent.size() >= 2) {
                gaps.add(gap(arc.first(), arc.last(), BackupGap.ABSENT_OWNERS, absent));
            }
        }
        assertTrue(gaps.size() >= 2, gaps::toString);
        gaps.add(gap(new Token(0, 0), new Token(-1, -1), BackupGap.STAND_INS, down));
        return gaps;
    }

    private BackupGap gap(Token first, Token last, String cause, List<Integer> nodes) {
        return new BackupGap(
                new KeyspaceRange(MeasuredRings.SCALE, first, last),
                cause,
                nodes.stream().map(node -> ring.id(node).name()).sorted().toList());
    }

    private static Stream<byte[]> keys() {
        return IntStream.range(0, KEYS).mapToObj(key -> bytes("k" + key));
    }
}
