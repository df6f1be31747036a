package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.mutants.ConsistencyBugs;
import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads with a bound in versions, on whole nodes. The system property {@code annulus.staleness.runs} sets the number of seeds. */
class StalenessTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final long RUNS = Long.getLong("annulus.staleness.runs", 20);

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void noReadOfOneReplicaIsFurtherBehindThanTheBound(int bound) {
        long readsOfOne = 0;
        int mostBehind = 0;
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            StalenessRun.Result result = StalenessRun.of(seed, bound, Seams.NONE);
            assertEquals(List.of(), result.violations(), "seed " + seed);
            readsOfOne += result.readsOfOne();
            mostBehind = Math.max(mostBehind, result.mostBehind());
        }
        assertTrue(readsOfOne > 100 * RUNS && mostBehind > 0, readsOfOne + " reads, at most " + mostBehind + " behind");
    }

    @Test
    void aRangeThatIsCorruptedAgainDuringItsRepairIsCopiedAgain() {
        assertEquals(List.of(), StalenessRun.of(951, 1, Seams.NONE).violations());
    }

    @Test
    void theBoundHoldsAfterTwoOwnersHaveLostTheCount() {
        assertEquals(List.of(), StalenessRun.of(3764, 5, Seams.NONE).violations());
    }

    @Test
    void theCheckerFindsWritesThatAreSettledByAMajority() {
        assertTrue(LongStream.range(FIRST, FIRST + 100)
                .anyMatch(seed -> StalenessRun.of(seed, 1, ConsistencyBugs.settledByAMajority()).violations().stream()
                        .anyMatch(text -> text.contains("versions behind"))));
    }
}
