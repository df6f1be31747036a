package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Session;
import io.annulus.itests.mutants.ConsistencyBugs;
import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Causal sessions on whole nodes. The system property {@code annulus.causal.runs} sets the number of seeds. */
class CausalSessionTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final long RUNS = Long.getLong("annulus.causal.runs", 60);

    @Test
    void noReaderSeesAnEffectWithoutItsCauses() {
        long checks = 0;
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            CausalRun.Result result = CausalRun.of(seed, Session::causal);
            assertEquals(List.of(), result.violations(), "seed " + seed);
            checks += result.checks();
            assertEquals(
                    List.of(),
                    CausalRun.ofSharedSessions(seed, Seams.NONE).violations(),
                    "shared sessions, seed " + seed);
        }
        assertTrue(checks > 20 * RUNS, checks + " checks");
    }

    @Test
    void theCheckerFindsThatPlainSessionsAreNotCausal() {
        assertTrue(LongStream.range(FIRST, FIRST + 100)
                .anyMatch(seed -> CausalRun.of(seed, Session::begin).violations().stream()
                        .anyMatch(text -> text.contains("follows version"))));
    }

    @Test
    void theCheckerFindsSessionsThatRelyOnAWeakAcknowledgement() {
        assertTrue(LongStream.range(FIRST, FIRST + 100)
                .anyMatch(seed ->
                        CausalRun.ofSharedSessions(seed, ConsistencyBugs.floorDroppedOnAWeakAck()).violations().stream()
                                .anyMatch(text -> text.contains("follows version"))));
    }
}
