package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.testkit.wiring.Seams;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeds of the general simulation. The system property {@code annulus.general.runs} sets their number, and {@code annulus.seed} the first. */
class GeneralSeedsTest {

    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final int RUNS = Integer.getInteger("annulus.general.runs", 5);

    /** Fewer seeds need not bring every pair together. */
    private static final int RUNS_FOR_PAIRS = 1_000;

    private static final int MOST_RUNS_FOR_PAIRS = 1_000;

    private final Checks checks = new Checks();

    @Test
    void noPromiseIsBrokenAndEveryPairMeets() {
        Pairs pairs = new Pairs();
        run(LongStream.range(FIRST, FIRST + RUNS).mapToObj(Plan::of), pairs);
        if (RUNS >= RUNS_FOR_PAIRS) {
            // Of the following seeds, only those run that draw a pair which is still missing.
            for (long seed = FIRST + RUNS; seed < FIRST + RUNS + MOST_RUNS_FOR_PAIRS; seed++) {
                run(Stream.of(Plan.of(seed)).filter(plan -> pairs.wouldGain(plan.ingredients())), pairs);
            }
        }
        System.out.println(pairs);
        System.out.println(checks);
        assertEquals(List.of(), RUNS >= RUNS_FOR_PAIRS ? pairs.unmet() : List.of());
    }

    @Test
    void aSeedRepeatsExactly() {
        assertEquals(GeneralRun.of(Plan.of(FIRST), Seams.NONE), GeneralRun.of(Plan.of(FIRST), Seams.NONE));
    }

    @Test
    @Tag("thorough")
    void aSeedWithNearlyAllIngredientsRepeatsExactly() {
        Plan everything = new Plan(FIRST, EnumSet.complementOf(EnumSet.of(Ingredient.LSM, Ingredient.LEAP)));
        assertEquals(GeneralRun.of(everything, Seams.NONE), GeneralRun.of(everything, Seams.NONE));
    }

    private void run(Stream<Plan> plans, Pairs pairs) {
        List<GeneralRun.Result> results =
                plans.parallel().map(plan -> GeneralRun.of(plan, Seams.NONE)).toList();
        results.forEach(result -> pairs.add(result.met()));
        results.forEach(result -> checks.add(result.checks()));
        assertEquals(
                List.of(),
                results.stream()
                        .filter(result -> !result.violations().isEmpty())
                        .map(result ->
                                "itests/simulation/general " + result.plan().seed() + ": "
                                        + result.violations().get(0))
                        .toList());
    }
}
