package io.annulus.benchmarks.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonReportTest {
    @Test
    void dividesTheMeansOfTheSameRunAndStage() {
        String row = row(
                "ethernet",
                turn("mix", 1, "current writes").put(Goal.RATE, 9000),
                turn("writes", 1, "ethernet writes").put(Goal.RATE, 500),
                turn("writes", 1, "ethernet writes").put(Goal.RATE, 1300).put("failed", 3),
                turn("writes", 1, "current writes").put(Goal.RATE, 1000),
                turn("writes", 2, "ethernet writes").put(Goal.RATE, 800),
                turn("writes", 2, "current writes").put(Goal.RATE, 2000));

        assertEquals(
                "| Writes at MTU 1,500, ops/s | current writes | >= 0.85 | 0.90 0.40 | 1 of 2 | 3; 0 | 0.65 | 850 | 1,500 |",
                row);
    }

    @Test
    void aCostMeetsItsGoalFromBelow() {
        String row = row("allocation", turn("writes", 1, "current writes").put("allocated_kb_per_op", 11));

        assertTrue(row.contains("| <= 12.0 | 11.00 | 1 of 1 |"), row);
    }

    @Test
    void aRunWithoutTheOtherSideMeetsNoGoal() {
        String row = row("large", turn("large", 1, "current large").put(Goal.RATE, 500));

        assertTrue(row.contains("| 0 of 1 |"), row);
    }

    @Test
    void anUnknownRowIsRefusedWithTheKnownOnes() {
        String message =
                assertThrows(IllegalArgumentException.class, () -> row("write")).getMessage();

        assertTrue(message.startsWith("Invalid --rows write: expected one of allocation, cold,"), message);
    }

    private static Result turn(String stage, int run, String turn) {
        return new Result()
                .put("stage", stage)
                .put("run", Integer.toString(run))
                .put("turn", turn);
    }

    private static String row(String name, Result... turns) {
        List<Goal> goals = ComparisonOptions.parse(List.of("--against", "release", "--rows", name))
                .goals();
        String[] lines =
                ComparisonReport.table(goals, new Results(List.of(turns))).split("\n");
        return lines[lines.length - 1].replaceAll(" +", " ");
    }
}
