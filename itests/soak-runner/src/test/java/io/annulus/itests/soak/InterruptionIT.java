package io.annulus.itests.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptionIT {
    @Test
    void aSignalLeavesOnlyThePageAndTheLogs(@TempDir Path directory) throws Exception {
        Path runs = Files.createDirectory(directory.resolve("runs"));
        Path temporary = directory.resolve("tmp");
        List<String> options = List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dannulus.soak.runs=" + runs,
                "-Dannulus.distribution=" + System.getProperty("annulus.distribution"));
        try (ChildProcess soak = ChildProcess.start(
                JavaCommand.of(temporary, options, SoakMain.class, List.of("1")), directory.resolve("driver.log"))) {
            soak.awaitOutput("Soak of 1 min");
            Path run = runs.resolve(runs.toFile().list()[0]);
            soak.awaitReady(() -> Files.exists(run.resolve("node2-1.log")));
            List<ProcessHandle> nodes =
                    ProcessHandle.of(soak.pid()).orElseThrow().children().toList();

            soak.signal("TERM");

            assertEquals(143, soak.awaitExit(Duration.ofMinutes(2)));
            assertTrue(Files.readString(run.resolve("soak.html")).contains(": interrupted"), soak.output());
            assertFalse(nodes.stream().anyMatch(ProcessHandle::isAlive));
            assertEquals(List.of(), List.of(temporary.toFile().list()));
            try (Stream<Path> files = Files.walk(run)) {
                assertEquals(
                        List.of(run.resolve("soak.html"), run.resolve("soak.svg")),
                        files.filter(file -> Files.isRegularFile(file)
                                        && !file.toString().endsWith(".log"))
                                .sorted()
                                .toList());
            }
            assertTrue(Files.exists(run.resolve("karaf/console.log")));
        }
    }
}
