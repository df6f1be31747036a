package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a copy of {@code ./annulus}, so that it cannot reach the nodes of the checkout. */
class ScriptArgumentsIT {

    @TempDir
    Path work;

    @ParameterizedTest
    @ValueSource(strings = {"stop 2", "start 2", "status 2", "kill 1 2", "restart 1 2", "regions 3 1 2"})
    void anExtraArgumentIsRefused(String arguments) throws IOException, InterruptedException {
        Path script = Files.copy(Path.of(System.getProperty("annulus.root"), "annulus"), work.resolve("annulus"));
        List<String> command = new ArrayList<>(List.of("bash", script.toString()));
        command.addAll(List.of(arguments.split(" ")));

        CommandResult result =
                CommandResult.of(new ProcessBuilder(command), work.resolve("output"), Duration.ofMinutes(1));

        assertEquals(1, result.status(), result.text());
        assertTrue(result.text().contains("'2' is one argument too many"), result.text());
    }
}
