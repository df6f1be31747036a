package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.CommandResult;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the image's entry point on the distribution, with variables and with files that lack their keys. */
class EntryPointIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final int WAIT_SECONDS = 240;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @BeforeEach
    void install() throws Exception {
        Path archive = ROOT.resolve(
                "karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        assertEquals("", run("tar", "xzf", archive.toString(), "--strip-components=1"));
        Path files = Files.createDirectory(work.resolve("files"));
        for (String script : List.of("annulus-node", "annulus-console")) {
            Files.writeString(
                    work.resolve("bin/" + script),
                    Files.readString(ROOT.resolve("container/" + script)).replace("/etc/annulus", files.toString()));
        }
        Files.writeString(files.resolve("annulus.node.cfg"), "callback.threads = 4\n");
        Files.writeString(files.resolve("annulus.repair.cfg"), "");
        Files.writeString(files.resolve("annulus.keyspace-orders.cfg"), "");
        String shell = "org.apache.karaf.shell.cfg";
        Files.writeString(
                files.resolve(shell),
                Files.readString(work.resolve("etc/" + shell))
                        .replaceAll("(?m)^sshPort.*", "sshPort = " + Ports.free()));
        Files.writeString(files.resolve("org.ops4j.pax.web.cfg"), "org.osgi.service.http.port = " + Ports.free());
    }

    @Test
    @Tag("thorough")
    void variablesApplyToPartialAndEmptyFiles() throws Exception {
        ProcessBuilder start = process("sh", work + "/bin/annulus-node");
        start.environment().put("ANNULUS_NODE_PORT", Integer.toString(Ports.free()));
        try (ChildProcess node = ChildProcess.start(start, work.resolve("node.log"))) {
            node.awaitReady(() -> Files.exists(work.resolve("volume/system/ring"))
                    && console("kv:keyspaces").contains("last-write-wins"));

            String shown = console("kv:status; kv:set annulus.repair; kv:set annulus.repair bytes.per.second 1MB");

            for (String expected : List.of("pod-0", "| 7MB", "by the variable ANNULUS_REPAIR_BYTES_PER_SECOND")) {
                assertTrue(shown.contains(expected), shown);
            }
            assertFalse(Files.exists(work.resolve("base/annulus")));
        }
    }

    @Test
    void dataInTheDefaultDirectoryIsNotLeftBehind() throws Exception {
        Files.createFile(Files.createDirectories(work.resolve("base/annulus")).resolve("identity"));

        String printed = run("sh", work + "/bin/annulus-node");

        assertTrue(printed.startsWith("annulus: this node has data in " + work.resolve("base/annulus")), printed);
    }

    private String console(String commands) throws IOException, InterruptedException {
        return run("sh", work + "/bin/annulus-console", commands);
    }

    private String run(String... command) throws IOException, InterruptedException {
        return CommandResult.of(process(command), work.resolve("output"), Duration.ofSeconds(WAIT_SECONDS))
                .text();
    }

    private ProcessBuilder process(String... command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "EXTRA_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                        "KARAF_BASE",
                        work + "/base",
                        "ANNULUS_NODE_DATA_DIRECTORY",
                        work + "/volume",
                        "ANNULUS_NODE_NAME",
                        "pod-0",
                        "ANNULUS_TRANSPORT_KEY_FILE",
                        work + "/no-key",
                        "ANNULUS_REPAIR_BYTES_PER_SECOND",
                        "7MB",
                        "ANNULUS_KEYSPACE_ORDERS_MODE",
                        "last-write-wins"));
        return builder;
    }
}
