package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import io.annulus.benchmarks.harness.TextTable;
import io.annulus.rig.options.Options;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the turns of a comparison. A ratio is always between turns of the same stage and run. */
final class ComparisonReport {
    private static final List<String> ERRORS = List.of("failed", "unanswered", "missing", "wrong");

    private ComparisonReport() {}

    static String table(List<Goal> goals, Results results) {
        TextTable table = new TextTable(
                List.of("Measurement", "Against", "Goal", "Runs", "Met", "Errors", "Median", "Own", "Other"));
        for (Goal goal : goals) {
            Results stage = results.where("stage", Options.label(goal.stage()));
            Results runs = new Results(stage.labels("run").stream()
                    .map(run -> compare(goal, stage.where("run", run)))
                    .toList());
            List<Double> values =
                    runs.all().stream().map(run -> run.number("value")).toList();
            table.add(
                    List.of(
                            goal.title(),
                            goal.base().map(Turn::label).orElse("-"),
                            (goal.field().equals(Goal.RATE) ? ">= " : "<= ") + goal.bound(),
                            values.stream()
                                    .map(value -> String.format(Locale.ROOT, "%.2f", value))
                                    .collect(Collectors.joining(" ")),
                            values.stream().filter(goal::isMetBy).count() + " of " + values.size(),
                            goal.turns()
                                    .map(turn -> Long.toString(errors(stage.where("turn", turn.label()))))
                                    .collect(Collectors.joining("; "))),
                    runs.median("value"),
                    runs.median("own"),
                    runs.median("other"));
        }
        return table.render("Ratios and their goals. 'Own' and 'Other' are the medians of the two figures.");
    }

    /** One line about a turn that has just ended. */
    static String line(Result turn) {
        String figures = Stream.of(Goal.RATE, "ops_per_s_under_load", "cpu_us_per_op", "jit_percent", "other_cores")
                .filter(field -> Double.isFinite(turn.number(field)))
                .map(field -> String.format(Locale.ROOT, "%s=%.2f ", field, turn.number(field)))
                .collect(Collectors.joining());
        return turn.label("turn") + ": " + figures + turn.label("first_failure");
    }

    private static Result compare(Goal goal, Results run) {
        double own = mean(run, goal.own(), goal.field());
        Optional<Double> other = goal.base().map(base -> mean(run, base, goal.field()));
        return new Result()
                .put("own", own)
                .put("other", other.orElse(Double.NaN))
                .put("value", own / other.orElse(1.0));
    }

    /** Not the median, which would drop the turns in which a flush or compaction fell. */
    private static double mean(Results run, Turn turn, String field) {
        Results turns = run.where("turn", turn.label());
        return turns.sum(field) / turns.all().size();
    }

    private static long errors(Results turns) {
        return (long)
                ERRORS.stream().mapToDouble(turns::sum).filter(Double::isFinite).sum();
    }
}
