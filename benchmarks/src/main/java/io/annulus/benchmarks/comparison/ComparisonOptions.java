package io.annulus.benchmarks.comparison;

import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The options of {@code benchmarks/cluster --against}. */
record ComparisonOptions(
        Path release, Optional<Path> checkout, List<Goal> goals, int keys, Schedule schedule, Optional<Path> out) {
    static final String USAGE = """
            usage: benchmarks/cluster --against DIR [OPTION]...

            Runs clusters of this checkout, of the built checkout in DIR and of Hazelcast in turns, and prints each ratio with its
            goal. Needs the commands unshare and ip, and 12 GiB of memory. benchmarks/README.md describes the method.

              --rows A,B         writes, ethernet, allocation, mix, reads, mix-1000, idle, heap, ycsb, update, lww, large,
                                 uniform, kill, cold (default: all)
              --runs N           repetitions of each row but 'kill' (default: 3)
              --windows N        turns of each cluster in a run, which reports their mean (default: 2)
              --seconds SECONDS  length of a turn (default: 3)
              --warm-up SECONDS  limit of the warm-up of one cluster for one row (default: 90)
              --keys N           number of keys; 'cold' has 1.5 times as many, 'uniform' 10 times and 'large' a hundredth
                                 (default: 100000)
              --checkout DIR     measure the Annulus jars of another built checkout instead of this one
              --out DIR          new or empty directory for all files (default: one in benchmarks/target/results)
            """;

    /** How often and how long the clusters run. */
    record Schedule(int runs, int windows, int seconds, int warmUpSeconds) {}

    static ComparisonOptions parse(List<String> words) {
        Options arguments = Options.parse(USAGE, words);
        List<String> known = Goal.ALL.stream().map(Goal::row).distinct().toList();
        List<String> rows = arguments.subset("--rows", known, Function.identity());
        return new ComparisonOptions(
                arguments.requiredPath("--against"),
                arguments.path("--checkout"),
                Goal.ALL.stream().filter(goal -> rows.contains(goal.row())).toList(),
                arguments.number("--keys", 100_000, 1000, 200_000),
                new Schedule(
                        arguments.number("--runs", 3, 1, 100),
                        arguments.number("--windows", 2, 1, 100),
                        arguments.number("--seconds", 3, 1, 120),
                        arguments.number("--warm-up", 90, 0, 600)),
                arguments.path("--out"));
    }
}
