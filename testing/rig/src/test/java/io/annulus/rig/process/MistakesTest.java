package io.annulus.rig.process;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A set-up that would have no effect is refused, and a failure names its cause. */
class MistakesTest {
    @TempDir
    Path directory;

    @Test
    void aFailureQuotesTheLogThatMayBeDeleted() {
        List<String> command =
                List.of("sh", "-c", "seq 9000; echo unknown key; yes '\tat a.Frame' | head -n 300; exit 1");

        String message = assertThrows(
                        IOException.class,
                        () -> ChildProcess.run(command, directory.resolve("child.log"), Duration.ofMinutes(1)))
                .getMessage();

        assertTrue(message.endsWith("unknown key") && message.length() < 5_000, message);
    }

    @Test
    void aRunningNodeGetsNoDiskPathOrClock() throws Exception {
        Machines.obstacleToDisks(directory).ifPresent(Assumptions::abort);
        try (LocalCluster cluster = LocalCluster.in(directory, 1);
                Machines machines = Machines.of(cluster)) {
            LocalNode node =
                    cluster.node(0).under(any -> new ProcessBuilder("cat")).spawn();

            assertRefused("node0 is running", () -> machines.disk(node, 1 << 20));
            assertRefused("node0 is running", () -> machines.path(node));
            assertRefused("node0 is running", () -> OwnClock.of(cluster, node));
        }
    }

    @Test
    void pathsAreForAllNodesOrNone() throws Exception {
        Machines.obstacleToPaths(directory).ifPresent(Assumptions::abort);
        try (LocalCluster cluster = LocalCluster.in(directory, 2);
                Machines machines = Machines.of(cluster)) {
            machines.path(cluster.node(0));

            assertRefused("node1 has no path", cluster.node(0)::spawn);
        }
    }

    @Test
    void aDiskCannotShrinkBelowItsFiles() throws Exception {
        Machines.obstacleToDisks(directory).ifPresent(Assumptions::abort);
        try (LocalCluster cluster = LocalCluster.in(directory, 1);
                Machines machines = Machines.of(cluster)) {
            OwnDisk disk = machines.disk(cluster.node(0), 1 << 20);
            Files.write(disk.root().resolve("file"), new byte[131_072]);

            assertRefused("131072 bytes", () -> disk.resize(1));
        }
    }

    private static void assertRefused(String text, Executable mistake) {
        String message = assertThrows(Exception.class, mistake).getMessage();
        assertTrue(message.contains(text), message);
    }
}
