package io.annulus.itests.soak;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a soak runs.
 *
 * @param directory an empty one, for the page, the logs and the data
 * @param distribution the archive of the Karaf distribution
 * @param program the main class of the embedded nodes
 * @param jvmOptions for all nodes
 */
public record Plan(
        Duration length,
        long seed,
        int callsPerSecond,
        Path directory,
        Path distribution,
        Class<?> program,
        List<String> jvmOptions) {

    public Path page() {
        return directory.resolve("soak.html");
    }

    Path plot() {
        return directory.resolve("soak.svg");
    }
}
