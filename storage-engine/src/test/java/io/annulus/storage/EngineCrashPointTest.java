package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.storage.testkit.ProofSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The power is cut in the midst of each change that a run makes to the disk: opening, log, tables written out, merges, the
 * clean end, opening again. {@code -Dannulus.seed=N} adds to the seeds of the losses.
 */
@Tag("slow")
class EngineCrashPointTest {

    private static final long OPERATIONS = 11;
    private static final long SEED = Long.getLong("annulus.seed", 0L);

    /** As many changes as an opening makes, and some. */
    private static final int CHANGES_OF_AN_OPENING = 30;

    /** With a stride of 3 or less, the three seeds of losses together cover every change. */
    private static final int STRIDE = ProofSize.of("crashStride", 7);

    @Test
    void aRunWithoutACutWritesOutMergesAndChangesTheDiskOften() throws IOException {
        CrashedRun run = new CrashedRun(OPERATIONS, SEED);
        run.run();
        run.check("at the end");
        assertTrue(run.disk().changes() > 400, () -> run.disk().changes() + " changes");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyAckedOperationSurvivesACutAtAnyChange(long losses) throws IOException {
        atChanges(losses, cut -> {
            CrashedRun run = cutAt(cut, losses);
            open(run, cut, losses);
        });
    }

    /** The second cut comes while the first one is recovered from. */
    @ParameterizedTest
    @ValueSource(longs = {5})
    void everyAckedOperationSurvivesASecondCutAtTheNextStart(long losses) throws IOException {
        atChanges(losses, cut -> {
            CrashedRun run = cutAt(cut, losses);
            run.disk().cutAfter(1 + cut % CHANGES_OF_AN_OPENING, () -> {});
            run.liveOn();
            run.restart();
            open(run, cut, losses);
        });
    }

    /** What a killed process had written is on the disk only once somebody has synced it. */
    @ParameterizedTest
    @ValueSource(longs = {7})
    void whatWasSeenAfterAKillSurvivesACutThereafter(long losses) throws IOException {
        atChanges(losses, kill -> {
            CrashedRun run = new CrashedRun(OPERATIONS, SEED + losses);
            run.disk().killAfter(kill);
            run.run();
            run.restartAfterKill();
            String when = "after a kill at change " + kill + " with losses of seed " + (SEED + losses);
            assertTrue(run.open(), when);
            run.check(when);
            run.disk().cutPower();
            run.restart();
            assertTrue(run.open(), when);
            run.check(when + " and a cut");
        });
    }

    private interface CrashPoint {
        void check(long change) throws IOException;
    }

    /** On all cores: runs share nothing. */
    private static void atChanges(long losses, CrashPoint point) throws IOException {
        LongStream.rangeClosed(1, changes())
                .filter(change -> (change + losses + SEED) % STRIDE == 0)
                .parallel()
                .forEach(change -> {
                    try {
                        point.check(change);
                    } catch (IOException e) {
                        throw new UncheckedIOException("at change " + change, e);
                    }
                });
    }

    private static long changes() throws IOException {
        CrashedRun run = new CrashedRun(OPERATIONS, SEED);
        run.run();
        return run.disk().changes();
    }

    private static CrashedRun cutAt(long cut, long losses) throws IOException {
        CrashedRun run = new CrashedRun(OPERATIONS, SEED + losses);
        run.disk().cutAfter(cut, () -> {});
        run.run();
        assertEquals(cut, run.disk().changes());
        assertFalse(run.disk().isPowered());
        run.restart();
        return run;
    }

    private static void open(CrashedRun run, long cut, long losses) {
        String when = "after a cut at change " + cut + " with losses of seed " + (SEED + losses);
        try {
            run.liveOn();
            run.check(when);
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(when, e);
        }
    }
}
