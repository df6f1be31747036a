package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The archive alone is enough: a stock Karaf that reaches no repository runs a node, and a cluster of other Karafs beside it. */
@Tag("thorough")
class ArchiveIT {

    private static final Path ARCHIVE = Path.of(
            System.getProperty("annulus.root"),
            "kar",
            "target",
            "annulus-kar-" + System.getProperty("annulus.version") + ".kar");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path parent;

    private static KarafProcess karaf;

    @BeforeAll
    static void deploy() throws Exception {
        Path repository = Path.of(System.getProperty("org.ops4j.pax.url.mvn.localRepository"));
        karaf = KarafProcess.unpack(
                        KarafProcess.stockArchive(repository, System.getProperty("karaf.version")),
                        parent.resolve("karaf"))
                .repositories(parent.resolve("empty"))
                .configure("annulus.node.cfg", Map.of("port", Ports.free()))
                .environment("JAVA_MAX_MEM", "384m")
                .environment("EXTRA_JAVA_OPTS", ShortRun.FLAGS);
        karaf.start();
        karaf.await("feature:list -i", "deployer", 120);
        karaf.deploy(ARCHIVE.getFileName().toString(), Files.readAllBytes(ARCHIVE));
        karaf.await("kv:status --json", "\"serving\":true", 120);
    }

    @AfterAll
    static void stop() throws Exception {
        if (karaf != null) {
            karaf.run("kv:demo --yes stop");
            karaf.close();
        }
    }

    @Test
    void nodeServesWithoutARepository() throws Exception {
        karaf.await("feature:install annulus-demo; kv:put first value", "written as", 60);
        assertTrue(karaf.run("kv:get first").contains("value"));
    }

    @Test
    void demoIsAClusterThatOutlivesANodeAndLeavesNothing() throws Exception {
        karaf.await("feature:install annulus-demo; kv:put own value", "written as", 60);

        String started = karaf.run("kv:demo 3");
        assertTrue(started.contains("All nodes are serving after "), started);
        System.out.println("ANNULUS-ITEST "
                + started.lines().filter(line -> line.startsWith("All")).toList());
        assertTrue(karaf.run("kv:demo kill 2").contains("was killed"));
        String written = karaf.run("kv:demo run 1 \"kv:put -w 2 river Tagus\"");
        assertTrue(written.contains("2 of 2 needed"), written);
        assertTrue(karaf.run("kv:demo run 3 \"kv:get -r quorum river\"").contains("Tagus"));
        String restarted = karaf.run("kv:demo start 2");
        assertTrue(restarted.contains("Node 2 is serving"), restarted);
        assertTrue(karaf.run("kv:demo run 2 \"kv:get city\"").contains("Lisbon"));
        String unsure = karaf.run("kv:demo stop");
        assertTrue(unsure.contains("Nothing was removed"), unsure);
        assertTrue(karaf.run("kv:demo --yes stop").contains("The demo cluster was removed"));

        try (Stream<Path> instances = Files.list(karaf.home().resolve("instances"))) {
            assertEquals(
                    List.of("instance.properties"),
                    instances.map(path -> path.getFileName().toString()).toList());
        }
        String ring = karaf.run("kv:ring --json");
        assertTrue(ring.contains("\"members\":[") && !ring.contains("demo"), ring);
        assertTrue(karaf.run("kv:get own").contains("value"));
    }
}
