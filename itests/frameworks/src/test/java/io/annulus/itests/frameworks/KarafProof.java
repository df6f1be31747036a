package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.benchmarks.harness.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Camel example on three stock Karafs, which download camel-karaf from Maven Central. */
class KarafProof {
    private static final String REPOSITORY = System.getProperty("localRepository");
    private static final String VERSION = System.getProperty("annulus.version");
    private static final Pattern REPORT = Pattern.compile("Report \\d+ with token (\\d+)\\R");

    private final Map<Path, ChildProcess> karafs = new HashMap<>();

    @Test
    void routeMovesWhenItsNodeIsKilled() throws Exception {
        Path directory = Members.newDirectory("karaf");
        List<Integer> ports = List.of(Members.freePort(), Members.freePort(), Members.freePort());
        for (int port : ports) {
            start(directory.resolve("karaf" + port), port, Members.seeds(ports));
        }
        for (Path home : karafs.keySet()) {
            Await.until("Camel runs in " + home, () -> logOf(home).contains("Routes startup"));
        }
        Await.until("the route reports", () -> !tokens().isEmpty());
        Map<Path, Long> before = tokens();
        assertEquals(1, before.size());
        Path leader = before.keySet().iterator().next();

        long start = System.currentTimeMillis();
        karafs.remove(leader).kill();
        Await.until("the route has moved", () -> !tokens().isEmpty());
        System.out.println(
                "karaf: the route reported on another node after " + (System.currentTimeMillis() - start) + " ms");
        assertEquals(1, tokens().size());
        assertTrue(Collections.min(tokens().values()) > before.get(leader));
    }

    @AfterEach
    void stop() {
        karafs.values().forEach(ChildProcess::kill);
    }

    private Map<Path, Long> tokens() throws IOException {
        Map<Path, Long> tokens = new HashMap<>();
        for (Path home : karafs.keySet()) {
            REPORT.matcher(logOf(home)).results().forEach(report -> tokens.put(home, Long.valueOf(report.group(1))));
        }
        return tokens;
    }

    private static String logOf(Path home) throws IOException {
        Path log = home.resolve("data/log/karaf.log");
        return Files.exists(log) ? Files.readString(log, StandardCharsets.ISO_8859_1) : "";
    }

    private void start(Path home, int port, String seeds) throws Exception {
        String version = System.getProperty("karaf.version");
        String archive =
                REPOSITORY + "/org/apache/karaf/apache-karaf/" + version + "/apache-karaf-" + version + ".tar.gz";
        ChildProcess.run(
                List.of("tar", "xzf", archive, "--strip-components=1"), home.resolve("tar.log"), Duration.ofMinutes(1));
        configure(home, "annulus.node", "port = " + port, "seeds = " + seeds);
        configure(home, "org.apache.karaf.shell", "sshHost = 127.0.0.1", "sshPort = " + port);
        configure(
                home,
                "org.apache.karaf.management",
                "rmiRegistryPort = " + Members.freePort(),
                "rmiServerPort = " + Members.freePort());
        configure(
                home,
                "org.ops4j.pax.url.mvn",
                "org.ops4j.pax.url.mvn.localRepository = " + REPOSITORY,
                "org.ops4j.pax.url.mvn.repositories = https://repo.maven.apache.org/maven2@id=central");
        Files.writeString(
                home.resolve("deploy/route.xml"),
                String.format(Locale.ROOT, """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="route">
                  <repository>mvn:org.apache.camel.karaf/apache-camel/%1$s/xml/features</repository>
                  <repository>mvn:io.annulus/annulus-features/%2$s/xml/features</repository>
                  <feature name="route" install="auto">
                    <feature>camel-master</feature>
                    <feature>annulus-camel</feature>
                    <bundle start-level="90">mvn:io.annulus.examples/camel-route/%2$s</bundle>
                  </feature>
                </features>
                """, System.getProperty("camel-karaf.version"), VERSION));
        ProcessBuilder karaf = new ProcessBuilder(home.resolve("bin/karaf").toString(), "server");
        karaf.environment().put("JAVA_HOME", System.getProperty("java.home"));
        karaf.environment().put("EXTRA_JAVA_OPTS", String.join(" ", Members.JVM));
        karafs.put(home, ChildProcess.start(karaf, home.resolve("console.log")));
    }

    private static void configure(Path home, String pid, String... lines) throws IOException {
        Files.writeString(
                home.resolve("etc/" + pid + ".cfg"),
                "\n" + String.join("\n", lines) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
