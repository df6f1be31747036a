package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annulus.internal.file.ProcessUser;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.CommandResult;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One user runs the distribution without a cluster key and with the umask 000. Another tries to read all its files and ports. It needs root. */
@Tag("thorough")
class OtherUserIT {
    private static final int OWNER = 61_001;
    private static final int OTHER = 61_002;
    private static final String VALUE = "the-stored-value";
    private static final String PASSWORD = "the-operators-password";
    private static final int WAIT_SECONDS = 180;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path work;

    private static KarafProcess karaf;
    private static ChildProcess node;
    private static int nodePort;
    private static int redisPort;
    private static int httpPort;

    @BeforeAll
    static void startAndFill() throws Exception {
        assumeTrue(ProcessUser.id() == 0, "only root can act as two users");
        Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxr-xr-x"));
        nodePort = Ports.free();
        redisPort = Ports.free();
        httpPort = Ports.free();
        karaf = unpack(OWNER)
                .configure("annulus.node.cfg", Map.of("port", nodePort))
                .configure("annulus.resp.cfg", Map.of("port", redisPort, "databases", "default"))
                .configure("org.ops4j.pax.web.cfg", Map.of("org.osgi.service.http.port", httpPort));
        Path backups = Files.createDirectory(karaf.home().resolve("backups"));
        karaf.configure("annulus.backup.cfg", Map.of("path", backups));
        assertEquals(
                "rwx------",
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(karaf.home().resolve("etc"))));
        // As earlier releases left it.
        run(0, "chmod -R a+rX " + karaf.home());
        node = start(karaf, OWNER);
        karaf.await("kv:put card " + VALUE, "written as", WAIT_SECONDS);
        karaf.await("kv:backup create", backups.toString(), WAIT_SECONDS);
        karaf.run(
                "feature:install annulus-http; kv:flush; kv:snapshot create monday; kv:export export.annulus; dev:dump-create");
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.kill();
        }
    }

    @Test
    void noFileShowsAValueAPasswordOrAKey() throws Exception {
        String search =
                "grep -rlaF -e " + VALUE + " -e " + PASSWORD + " -e 'Annulus cluster keys' --exclude='client.*' .";
        String own = run(OWNER, "cd " + karaf.home() + "; " + search + "; ls *.zip");
        for (String place : List.of(
                "/sstables/",
                "/snapshots/",
                "/backups/",
                "export.annulus",
                "users.properties",
                ".annulus.key",
                ".zip")) {
            assertTrue(own.contains(place), place + " is not in " + own);
        }

        assertEquals("", run(OTHER, "cd " + karaf.home() + "; " + search + " -s"));
        // Files since the start, the shared memory, and whatever else the node has open.
        String written = run(
                0,
                "find " + karaf.home() + " /tmp /dev/shm -xdev -type f -user " + OWNER + " -newer "
                        + work.resolve(OWNER + ".started") + " >" + work.resolve("written") + "; cat "
                        + work.resolve("written"));
        assertTrue(written.contains("annulus-aeron-") && written.contains("karaf.log"), written);
        assertEquals(
                "",
                run(
                        OTHER,
                        "while read -r file; do [ ! -r \"$file\" ] || echo \"$file\"; done <"
                                + work.resolve("written")));
    }

    @Test
    void noTcpPortShowsAValue() throws Exception {
        Await.until(
                "HTTP answers",
                () -> send(OTHER, httpPort, "GET /annulus/metrics HTTP/1.0").contains("annulus_serving"));
        assertTrue(send(OWNER, redisPort, "GET card").contains(VALUE));
        Set<Integer> ports = listeningPorts();
        assertEquals(4, ports.size(), "Redis, HTTP, SSH and Karaf's shutdown port: " + ports);

        for (int port : ports) {
            for (String request :
                    List.of("GET card", "GET /annulus/ HTTP/1.0", "GET /annulus/metrics HTTP/1.0", "SHUTDOWN")) {
                assertFalse(send(OTHER, port, request).contains(VALUE), request + " on port " + port);
            }
        }

        assertTrue(send(OTHER, redisPort, "").startsWith("-DENIED"));
        assertTrue(karaf.run("kv:get card").contains(VALUE));
    }

    @Test
    void theConsoleNeedsThePassword() throws Exception {
        String client = karaf.home().resolve("bin/client") + " kv:get card";

        assertFalse(run(OTHER, client).contains(VALUE));
        assertNotEquals(
                0, karaf.attempt("kv:get card", "-u", "karaf", "-p", "karaf").status());
    }

    @Test
    void aNodeOfAnotherUserDoesNotReachThisOne() throws Exception {
        KarafProcess stranger = unpack(OTHER)
                .configure(
                        "annulus.node.cfg",
                        Map.of("port", Ports.free(), "seeds", "127.0.0.1:" + nodePort, "weight", 0));

        try (ChildProcess process = start(stranger, OTHER)) {
            karaf.await("kv:doctor", "handshakes were refused", WAIT_SECONDS);

            assertFalse(stranger.run("kv:get card").contains(VALUE));
            assertTrue(process.isAlive());
        }
    }

    private static KarafProcess unpack(int user) throws IOException, InterruptedException {
        Path archive = Path.of(
                System.getProperty("annulus.root"),
                "karaf-assembly",
                "target",
                "annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        return KarafProcess.unpack(archive, work.resolve("user" + user))
                .configure("users.properties", Map.of("operator", PASSWORD + ",_g_:admingroup"));
    }

    private static ChildProcess start(KarafProcess installation, int user) throws IOException, InterruptedException {
        Path home = installation.home();
        run(0, "chown -R " + user + " " + home + "; touch " + work.resolve(user + ".started"));
        ProcessBuilder start = as(user, "umask 000; exec " + home.resolve("bin/karaf") + " server");
        start.environment().put("KARAF_EXEC", "exec");
        start.environment().put("EXTRA_JAVA_OPTS", ShortRun.FLAGS + " -Duser.home=" + home);
        return ChildProcess.start(start, work.resolve(user + ".log"));
    }

    private static Set<Integer> listeningPorts() throws IOException, InterruptedException {
        return run(0, "cat /proc/net/tcp*")
                .lines()
                .map(row -> row.strip().split(" +"))
                .filter(columns -> columns[3].equals("0A") && columns[7].equals(Integer.toString(OWNER)))
                .map(columns -> Integer.parseInt(columns[1].split(":")[1], 16))
                .collect(Collectors.toSet());
    }

    private static String send(int user, int port, String request) throws IOException, InterruptedException {
        return run(
                user,
                "exec 3<>/dev/tcp/127.0.0.1/" + port + "; printf '"
                        + (request.isEmpty() ? "" : request + "\\r\\n\\r\\n")
                        + "' >&3; timeout 1 cat <&3 | tr -cd '[:print:]\\n'");
    }

    private static String run(int user, String script) throws IOException, InterruptedException {
        return CommandResult.of(as(user, script), work.resolve("output"), Duration.ofSeconds(WAIT_SECONDS))
                .text();
    }

    private static ProcessBuilder as(int user, String script) {
        ProcessBuilder builder = new ProcessBuilder(
                "setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups", "bash", "-c", script);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.directory(work.toFile());
    }
}
