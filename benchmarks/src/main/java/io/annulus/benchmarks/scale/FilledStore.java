package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.benchmarks.harness.JavaCommand;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.scale.SingleNodeProcess.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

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
            OutputDirectory.deleteTree(store.directory);
            store.run(Step.FILL);
            store.run(Step.SETTLE);
            Files.createFile(marker);
        }
        return store;
    }

    /** Runs a step and returns its results by name. Fails if any operation failed. */
    Map<String, Long> run(Step step) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("-Xmx768m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));
        options.addAll(JavaCommand.opens("java.base/java.lang"));
        List<String> command = JavaCommand.of(
                directory.resolve("tmp"),
                options,
                System.getProperty("java.class.path"),
                SingleNodeProcess.class.getName(),
                List.of(step.name(), directory.resolve("data").toString(), "" + keys, "" + valueBytes));
        Path log = directory.resolve(step.name().toLowerCase(Locale.ROOT) + ".log");
        // The child stays in this working directory, because the class path may be relative.
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Path.of("").toAbsolutePath().toFile());
        try (ChildProcess child = ChildProcess.start(builder, log)) {
            child.awaitSuccess(STEP_LIMIT);
            Map<String, Long> results = child.output()
                    .lines()
                    .filter(line -> line.matches("\\w+=\\d+"))
                    .map(line -> line.split("="))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> Long.valueOf(pair[1])));
            if (results.get("failures") > 0) {
                throw new IOException(results.get("failures") + " operations failed. See " + log + ".");
            }
            return results;
        }
    }
}
