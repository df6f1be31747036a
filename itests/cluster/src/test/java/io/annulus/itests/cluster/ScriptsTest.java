package io.annulus.itests.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of the benchmarks, with the class path that the build left for them. */
@Tag("slow")
class ScriptsTest {

    private static final Path BENCHMARKS = Path.of("..", "..", "benchmarks");
    private static final int LINES = 300;
    private static final long LIMIT_SECONDS = 120;

    @TempDir
    private Path directory;

    @Test
    @Tag("thorough")
    void whatTheLoaderPutsIntoThreeNodesIsThere() throws IOException, InterruptedException {
        Path input = Files.write(
                directory.resolve("input"),
                IntStream.range(0, LINES).mapToObj(i -> "line " + i).collect(Collectors.toList()));

        CommandResult loader = run(
                "load",
                "--input",
                input.toString(),
                "--state",
                directory.resolve("state").toString());

        assertEquals(0, loader.status(), loader.text());
        assertTrue(loader.text().contains("missing 0, different 0"), loader.text());
    }

    @Test
    void whoAsksForHelpGetsTheUsage() throws IOException, InterruptedException {
        for (String script : List.of("load", "churn")) {
            CommandResult help = run(script, "--help");

            assertEquals(0, help.status(), help.text());
            assertTrue(help.text().startsWith("usage: "), help.text());
        }
    }

    private CommandResult run(String script, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(BENCHMARKS.resolve(script).toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .put(
                        "ANNULUS_JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        return CommandResult.of(builder, directory.resolve(script + ".log"), Duration.ofSeconds(LIMIT_SECONDS));
    }
}
