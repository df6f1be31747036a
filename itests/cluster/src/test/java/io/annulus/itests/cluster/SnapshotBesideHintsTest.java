package io.annulus.itests.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.embedded.NodeSnapshots;
import io.annulus.rig.process.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SnapshotBesideHintsTest {

    @Test
    void aSnapshotIsRefusedWhileAStoppedMemberMayHoldHints(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.in(directory, 3).start()) {
            NodeSnapshots snapshots = cluster.embedded(0).snapshots();
            cluster.node(2).stop();

            String refusal = assertThrows(IllegalStateException.class, () -> snapshots.create("monday"))
                    .getMessage();

            assertTrue(refusal.contains(cluster.node(2).name()), refusal);
            assertEquals(List.of(), snapshots.list());
            assertEquals("monday", snapshots.createAcceptingMissing("monday").name());
        }
    }
}
