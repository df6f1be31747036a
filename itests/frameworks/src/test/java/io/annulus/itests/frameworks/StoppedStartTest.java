package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.ChildProgram;
import io.annulus.spring.AnnulusAutoConfiguration;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

class StoppedStartTest {

    /** Starts Spring on another thread, so that its failure does not halt the JVM before the shutdown hooks have ended. */
    public static void main(String[] arguments) {
        ChildProgram.run(() -> {
            CompletableFuture.runAsync(() -> SpringApplication.run(AnnulusAutoConfiguration.class, arguments));
            ChildProgram.awaitKill();
            return 0;
        });
    }

    @Test
    void aWaitingStartLogsItsReasonAndEndsOnSigterm(@TempDir Path directory) throws Exception {
        int port;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StoppedStartTest.class.getName(),
                "--annulus.node.port=" + port,
                "--annulus.node.weight=0",
                "--annulus.node.seeds=127.0.0.1:" + port,
                "--logging.level.io.annulus=info",
                "--annulus.spring.start-timeout=1h");
        Path client = directory.resolve("annulus-data/kv.jar");
        try (ChildProcess application = ChildProcess.start(command, directory.resolve("application.log"))) {
            application.awaitOutput("has no ring yet (waiting up to 3600 s). No initial member");
            assertTrue(Files.exists(client));

            application.stop();

            assertFalse(Files.exists(client), application.output());
        }
    }
}
