package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The handover needs all bundles, so it must run before Karaf stops the first one. */
@Tag("thorough")
class DisposableIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = {2};

    @Test
    void theShutdownOfKarafHandsOverTheDataAndTheVote() throws Exception {
        Path archive = ROOT.resolve(
                "karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        try (LocalCluster cluster = LocalCluster.inTarget(2).set("annulus.ring/disposable.members", 2);
                KarafProcess karaf =
                        KarafProcess.unpack(archive, cluster.directory().resolve("karaf"))) {
            karaf.environment("EXTRA_JAVA_OPTS", ShortRun.FLAGS);
            cluster.node(0)
                    .spawnIn(karaf.configure(
                            "org.ops4j.pax.web.cfg", Map.of("org.osgi.service.http.port", Ports.free())));
            AnnulusNode survivor = cluster.node(1).start().embedded();
            survivor.awaitServing(240);
            karaf.await("kv:keyspaces", "default", 60);
            survivor.keyspace("default").put(KEY, VALUE).toCompletableFuture().join();

            cluster.node(0).process().signal("TERM");
            cluster.node(0).process().awaitExit(Duration.ofMinutes(2));

            assertEquals(1, survivor.annulus().ring().ring().orElseThrow().owningMembers(), karaf.log());
            assertArrayEquals(
                    VALUE,
                    survivor.keyspace("default")
                            .get(KEY)
                            .toCompletableFuture()
                            .join()
                            .value()
                            .orElseThrow());
        }
    }
}
