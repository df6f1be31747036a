package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The distribution after its settings were lost, and after an upgrade that left the data behind. */
@Tag("thorough")
class EmptyStartIT {
    private static final Path ARCHIVE = Path.of(System.getProperty("annulus.root"))
            .resolve("karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version")
                    + ".tar.gz");
    private static final String REFUSAL = "To start without that data on purpose";
    private static final int SECONDS = 240;

    @Test
    void theNodeServesItsOwnDataOrNothing() throws Exception {
        try (LocalCluster cluster = LocalCluster.inTarget(1);
                KarafProcess old = unpack(cluster, "old");
                KarafProcess next = unpack(cluster, "next")) {
            cluster.node(0).spawnIn(old);
            old.await("kv:put city Lisbon", "written", SECONDS);
            Path file = old.home().resolve("etc/annulus.node.cfg");
            String own = Files.readString(file);

            Files.writeString(file, "port = " + cluster.node(0).port() + "\n");
            old.await("kv:doctor", REFUSAL, SECONDS);
            assertFalse(Files.exists(old.home().resolve("annulus")));
            Files.writeString(file, own);
            old.await("kv:get city", "Lisbon", SECONDS);
            cluster.node(0).kill();

            Path note = Files.copy(
                    old.home().resolve("etc/annulus.store"), next.home().resolve("etc/annulus.store"));
            next.configure("annulus.node.cfg", Map.of("port", Ports.free())).start();
            next.await("kv:doctor", REFUSAL, SECONDS);
            Files.delete(note);
            next.await("kv:put city Porto", "written", SECONDS);
        }
    }

    private static KarafProcess unpack(LocalCluster cluster, String name) throws Exception {
        return KarafProcess.unpack(ARCHIVE, cluster.directory().resolve(name))
                .environment("EXTRA_JAVA_OPTS", ShortRun.FLAGS)
                .configure("org.ops4j.pax.web.cfg", Map.of("org.osgi.service.http.port", Ports.free()));
    }
}
