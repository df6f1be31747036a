package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The data directory of one node with a given number of keys. Each step runs in a new JVM with the distribution's heap size. */
record FilledStore(Path directory, int keys, int valueBytes) {

    private static final Duration STEP_LIMIT = Duration.ofHours(12);

    private static final String USAGE = """
            Arguments: SMALL_KEYS LARGE_KEYS DIRECTORY

            Fills two stores in DIRECTORY and compares them. The stores stay there, and later runs with the same sizes reuse them.
            Exits with 1 if the goal is missed or an operation fails.
            """;

    /** Measures one goal on a small and a large store, prints the result, and returns whether the goal is met. */
    interface Comparison {
        boolean isMet(FilledStore small, FilledStore large) throws IOException, InterruptedException;
    }

    /** The main method of a program that compares two stores. */
    static void compare(String[] args, int valueBytes, Comparison comparison) throws InterruptedException {
        Program.runCommand(USAGE, List.of(args), () -> {
            if (args.length != 3) {
                throw new IllegalArgumentException("Expected 3 arguments, but got " + args.length + ".");
            }
            int smallKeys = Integer.parseInt(args[0]);
            int largeKeys = Integer.parseInt(args[1]);
            if (smallKeys < 1 || largeKeys <= smallKeys) {
                throw new IllegalArgumentException("SMALL_KEYS must be at least 1 and less than LARGE_KEYS.");
            }
            Path root = Path.of(args[2]).toAbsolutePath();
            return comparison.isMet(filled(root, smallKeys, valueBytes), filled(root, largeKeys, valueBytes)) ? 0 : 1;
        });
    }

    static FilledStore filled(Path root, int keys, int valueBytes) throws IOException, InterruptedException {
        FilledStore store = new FilledStore(root.resolve(keys + "-keys-of-" + valueBytes), keys, valueBytes);
        Path marker = store.directory.resolve("filled");
        if (!Files.exists(marker)) {
            Directories.deleteTree(store.directory);
            store.run(Step.FILL);
            store.run(Step.SETTLE);
            Files.createFile(marker);
        }
        return store;
    }

    /** Runs a step and returns its results by name. Fails if any operation failed. */
    Result run(Step step) throws IOException, InterruptedException {
        List<String> options = List.of("-Xmx768m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError", Program.OPENS);
        String keyspace = "annulus.keyspace-" + SingleNodeProcess.KEYSPACE;
        // The node has the default address in every step, because a new one would change the ring at its restart.
        List<String> settings = List.of(
                "annulus.node/data.directory=" + directory.resolve(SingleNodeProcess.DATA),
                keyspace + "/mode=last-write-wins",
                keyspace + "/copies=1",
                keyspace + "/durability=written");
        List<String> command = JavaCommand.of(directory.resolve("tmp"), options, SingleNodeProcess.class, settings);
        Path log = directory.resolve(step.name().toLowerCase(Locale.ROOT) + ".log");
        try (ChildProcess child = ChildProcess.start(command, log)) {
            Result results = Result.ask(child, STEP_LIMIT, step, keys, valueBytes);
            child.stop();
            return results;
        }
    }
}
