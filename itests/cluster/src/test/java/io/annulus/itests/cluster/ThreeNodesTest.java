package io.annulus.itests.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.rig.process.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ThreeNodesTest {

    @Test
    void aWriteOutlivesTheNodeThatTookIt(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.in(directory, 3).spawn()) {
            cluster.node(0).ask("put city Lisbon");

            cluster.node(0).kill();

            assertEquals("found Lisbon", cluster.node(1).ask("get city"));
        }
    }
}
