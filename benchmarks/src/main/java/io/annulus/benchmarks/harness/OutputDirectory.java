package io.annulus.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory that holds all files of one run: results, logs and, while the run lasts, data. */
public record OutputDirectory(Path root) {

    /** Creates the requested directory, which must be empty, or a new one in {@code benchmarks/target/results}. */
    public static OutputDirectory create(Optional<Path> requested, String benchmark) throws IOException {
        Path root = requested.orElseGet(() -> ClassPaths.ownCheckout()
                .resolve("benchmarks/target/results")
                .resolve(benchmark + "-" + Instant.now().toString().replaceAll("[-:]|\\.\\d+", "")));
        try (Stream<Path> entries = Files.list(Files.createDirectories(root))) {
            if (entries.findAny().isPresent()) {
                throw new IllegalArgumentException("The output directory " + root + " is not empty.");
            }
        }
        return new OutputDirectory(root);
    }

    /** The raw results, one JSON object per line. */
    public Path results() {
        return root.resolve("results.jsonl");
    }

    public Path log(String name) {
        return root.resolve("logs").resolve(name + ".log");
    }

    /** The data of the store that is being measured. */
    public Path data() {
        return root.resolve("data");
    }

    /** Prints the report and saves it as {@code report.md}. */
    public void publish(String report) throws IOException {
        Files.writeString(root.resolve("report.md"), report);
        System.out.println(report);
        System.out.println("The report, raw results and logs are in " + root + ".");
    }
}
