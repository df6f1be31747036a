package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final Path REPOSITORY = Path.of(System.getProperty("localRepository"));
    private static final String VERSION = System.getProperty("annulus.version");
    private static final Pattern REPORT = Pattern.compile("Report \\d+ with token (\\d+)\\R");

    private final List<KarafProcess> karafs = new ArrayList<>();

    @Test
    void routeMovesWhenItsNodeIsKilled() throws Exception {
        for (LocalNode node : LocalCluster.inTarget(3).nodes()) {
            start(node);
        }
        for (KarafProcess karaf : karafs) {
            Await.until("Camel runs in " + karaf.home(), () -> karaf.log().contains("Routes startup"));
        }
        Await.until("the route reports", () -> !tokens().isEmpty());
        Map<KarafProcess, Long> before = tokens();
        assertEquals(1, before.size());
        KarafProcess leader = before.keySet().iterator().next();

        long start = System.currentTimeMillis();
        leader.close();
        karafs.remove(leader);
        Await.until("the route has moved", () -> !tokens().isEmpty());
        System.out.println(
                "karaf: the route reported on another node after " + (System.currentTimeMillis() - start) + " ms");
        assertEquals(1, tokens().size());
        assertTrue(Collections.min(tokens().values()) > before.get(leader));
    }

    @AfterEach
    void stop() {
        karafs.forEach(KarafProcess::close);
    }

    private Map<KarafProcess, Long> tokens() throws IOException {
        Map<KarafProcess, Long> tokens = new HashMap<>();
        for (KarafProcess karaf : karafs) {
            REPORT.matcher(karaf.log()).results().forEach(report -> tokens.put(karaf, Long.valueOf(report.group(1))));
        }
        return tokens;
    }

    private void start(LocalNode node) throws Exception {
        String route = String.format(Locale.ROOT, """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="route">
                  <repository>mvn:org.apache.camel.karaf/apache-camel/%1$s/xml/features</repository>
                  <repository>mvn:io.annulus/annulus-features/%2$s/xml/features</repository>
                  <feature name="route" install="auto">
                    <feature>camel-master</feature>
                    <feature>annulus-camel</feature>
                    <bundle start-level="90">mvn:io.annulus.examples/camel-route/%2$s</bundle>
                  </feature>
                </features>
                """, System.getProperty("camel-karaf.version"), VERSION);
        KarafProcess karaf = KarafProcess.unpack(
                        KarafProcess.stockArchive(REPOSITORY, System.getProperty("karaf.version")),
                        node.directory().resolveSibling("karaf-" + node.name()))
                .repositories(REPOSITORY, "https://repo.maven.apache.org/maven2@id=central")
                .deploy("route.xml", route.getBytes(StandardCharsets.UTF_8))
                .environment("EXTRA_JAVA_OPTS", String.join(" ", JavaCommand.SMALL));
        karafs.add(karaf);
        node.spawnIn(karaf);
    }
}
