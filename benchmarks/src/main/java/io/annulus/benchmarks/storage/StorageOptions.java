package io.annulus.benchmarks.storage;

import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code benchmarks/storage}. */
record StorageOptions(
        List<EngineKind> engines,
        Profile profile,
        List<Group> groups,
        List<Workload> workloads,
        int repetitions,
        Statistic statistic,
        List<String> jvmOptions,
        Optional<Path> out) {

    static final String USAGE = """
            usage: benchmarks/storage [OPTION VALUE]...

            Measures the storage engine and other engines without replication or networking, each in its own JVM, and prints the
            results with their ratios to the first engine. docs/performance.md describes the method.

              --engines A,B     rocksdb, annulus, annulus-local, mvstore, leveldb, lmdb (default: rocksdb,annulus)
              --profile NAME    smoke, quick or full (default: quick)
              --groups A,B      only these groups of the profile, for example 1K-sync
              --workloads A,B   only these workloads after each group's fills, for example readuniform,ycsba
              --reps N          repetitions, each with the engines in a different order (default: 1)
              --stat NAME       median or best, the value shown for several repetitions (default: median)
              --jvm "FLAGS"     additional flags for the engines' JVMs
              --out DIR         new or empty directory for all files (default: one in benchmarks/target/results)
            """;

    /** How the repetitions of a cell are combined. */
    enum Statistic {
        /** The median of each number. */
        MEDIAN,
        /** The highest rate and the lowest cost, for a machine that is not idle. */
        BEST
    }

    static StorageOptions parse(List<String> words) {
        Options arguments = Options.parse(USAGE, words);
        Profile profile = arguments.choice("--profile", Profile.QUICK);
        return new StorageOptions(
                arguments.choices("--engines", EngineKind.values(), List.of(EngineKind.ROCKSDB, EngineKind.ANNULUS)),
                profile,
                arguments.subset("--groups", profile.groups(), Group::name),
                arguments.subset("--workloads", List.of(Workload.values()), Options::label),
                arguments.number("--reps", 1, 1, 100),
                arguments.choice("--stat", Statistic.MEDIAN),
                Stream.of(arguments.text("--jvm").orElse("").split("\\s+"))
                        .filter(flag -> !flag.isEmpty())
                        .toList(),
                arguments.path("--out"));
    }
}
