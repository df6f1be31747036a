package io.annulus.benchmarks.comparison;

import io.annulus.benchmarks.cluster.Task;
import io.annulus.benchmarks.harness.ClassPaths;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import io.annulus.rig.options.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The main class of {@code benchmarks/cluster --against}. Measures stage after stage, and prints results as they come. */
public final class Comparison {
    private final ComparisonOptions options;
    private final OutputDirectory output;
    private final Clusters clusters;
    private final String heading;
    private final List<String> failures = new ArrayList<>();
    private final long startNanos = System.nanoTime();

    private Comparison(ComparisonOptions options) throws IOException, InterruptedException {
        this.options = options;
        Path checkout = options.checkout().orElseGet(ClassPaths::ownCheckout);
        String current = ClassPaths.annulus(checkout);
        Map<Side, String> classPaths = new EnumMap<>(Map.of(
                Side.CURRENT, current, Side.ETHERNET, current, Side.RELEASE, ClassPaths.annulus(options.release())));
        output = OutputDirectory.create(options.out(), "comparison");
        if (needs(options.goals(), Side.HAZELCAST)) {
            ClassPaths.build(ClassPaths.PEERS, output);
            classPaths.put(Side.HAZELCAST, ClassPaths.peers());
        }
        clusters = new Clusters(classPaths, options.keys(), output);
        heading = String.format(
                Locale.ROOT,
                "Annulus from %s against %s, %,d keys, %d cores, Java %s.%n",
                checkout,
                options.release(),
                options.keys(),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version());
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(ComparisonOptions.USAGE, words, () -> new Comparison(ComparisonOptions.parse(words)).run());
    }

    private int run() throws IOException, InterruptedException {
        List<Goal> remaining = new ArrayList<>(options.goals());
        while (!remaining.isEmpty()) {
            Task stage = remaining.get(0).stage();
            List<Goal> goals =
                    remaining.stream().filter(goal -> goal.stage() == stage).toList();
            remaining.removeAll(goals);
            attempt(stage, goals.stream().flatMap(Goal::turns).distinct().toList());
            System.err.println(ComparisonReport.table(goals, Results.read(output.results())));
            for (Side side : Side.values()) {
                if (!needs(remaining, side)) {
                    clusters.stop(side);
                }
            }
        }
        Results results = Results.read(output.results());
        output.publish(heading + ComparisonReport.table(options.goals(), results) + String.join("", failures));
        return failures.isEmpty() && !(results.sum("wrong") > 0) ? 0 : 1;
    }

    private static boolean needs(List<Goal> goals, Side side) {
        return goals.stream().flatMap(Goal::turns).anyMatch(turn -> turn.side() == side);
    }

    /** After a failure, the later stages get new clusters. */
    private void attempt(Task stage, List<Turn> turns) throws IOException, InterruptedException {
        try {
            if (stage != Task.COLD) {
                for (Turn turn : turns) {
                    prepare(turn);
                }
            }
            alternate(stage, turns);
        } catch (IOException e) {
            String name = Options.label(stage);
            String failure = "Measuring '" + name + "' failed. " + e.getMessage()
                    + " The directories of its clusters now end in -" + name + ".";
            tell(failure);
            failures.add("\n" + failure + "\n");
            for (Turn turn : turns) {
                clusters.abandon(turn.side(), name);
            }
        }
    }

    private void prepare(Turn turn) throws IOException, InterruptedException {
        if (!clusters.isRunning(turn.side())) {
            measure(List.of(new Turn(turn.side(), Task.COLD)), "start", 0);
        }
        // These have no rate that could rise, and run the code of the mix.
        boolean isLight =
                EnumSet.of(Task.MIX_1000, Task.IDLE, Task.HEAP, Task.KILL).contains(turn.task());
        Turn warmUp = isLight ? new Turn(turn.side(), Task.MIX) : turn;
        if (!isLight || !clusters.hasRun(warmUp)) {
            clusters.begin(
                    warmUp,
                    options.schedule().seconds() + " " + options.schedule().warmUpSeconds());
            tell(warmUp.label() + ", warm-up: " + clusters.await(warmUp).label("warm_up"));
        }
    }

    /** The order reverses after each round, which cancels a steady drift. */
    private void alternate(Task stage, List<Turn> turns) throws IOException, InterruptedException {
        int runs = stage == Task.KILL ? 1 : options.schedule().runs();
        int windows = stage == Task.KILL || stage == Task.COLD
                ? 1
                : options.schedule().windows();
        List<List<Turn>> order = new ArrayList<>(
                stage == Task.IDLE
                        ? List.of(turns)
                        : turns.stream().map(List::of).toList());
        for (int round = 0; round < runs * windows; round++) {
            for (List<Turn> together : order) {
                measure(together, Options.label(stage), 1 + round / windows);
            }
            Collections.reverse(order);
        }
    }

    private void measure(List<Turn> together, String stage, int run) throws IOException, InterruptedException {
        for (Turn turn : together) {
            clusters.begin(turn, Integer.toString(options.schedule().seconds()));
        }
        for (Turn turn : together) {
            Result result = clusters.await(turn)
                    .put("stage", stage)
                    .put("run", Integer.toString(run))
                    .put("turn", turn.label());
            result.appendTo(output.results());
            tell(ComparisonReport.line(result));
            if (turn.task() == Task.KILL) {
                clusters.stop(turn.side());
            }
        }
    }

    private void tell(String progress) {
        System.err.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s, " + progress);
    }
}
