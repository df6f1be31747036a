package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.type.MergeFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class NodeSetupTest {

    private static final byte[] KEY = {1};

    private record Union(String name) implements MergeFunction {

        @Override
        public byte[] merge(byte[] left, byte[] right) {
            return new byte[] {(byte) (left[0] | right[0])};
        }

        @Override
        public byte[] sample(RandomGenerator random) {
            return new byte[] {(byte) random.nextInt()};
        }
    }

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3)
            .with("annulus.keyspace-flags/merge", "union")
            .withMergeFunction(new Union("union"))
            .with("down.millis", "20s");

    @Test
    void readsMergeSiblingsWithTheRegisteredFunction(Keyspace flags, TestCluster cluster) {
        cluster.plantSiblings("flags", KEY, new byte[] {1}, new byte[] {4});

        assertArrayEquals(
                new byte[] {5},
                flags.get(KEY).toCompletableFuture().join().value().orElseThrow());
    }

    @Test
    void settingsReachTheNodes(TestCluster cluster) {
        Duration before = cluster.time();
        cluster.crash(3);
        cluster.awaitDown(3);

        assertTrue(cluster.time().minus(before).toSeconds() >= 19);
    }

    @Test
    void filesApplyOnTopOfTheKeyspaces(@TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("annulus.keyspace-a.cfg"), "timeoutMillis = 2s\n");
        Files.writeString(etc.resolve("annulus.storage.cfg"), "memtable.bytes = 8MB\n");
        List<KeyspaceSettings> keyspaces = List.of(KeyspaceSettings.of("a", KeyspaceMode.LAST_WRITE_WINS, 1));
        try (TestCluster cluster =
                TestCluster.start(1, keyspaces, 1, NodeSetup.defaults().withFiles(etc))) {
            assertEquals(2_000, cluster.keyspace("a").settings().timeoutMillis());
            assertEquals(
                    KeyspaceMode.LAST_WRITE_WINS,
                    cluster.keyspace("a").settings().mode());
        }

        Files.writeString(etc.resolve("annulus.storage.cfg"), "memtabel.bytes = 8MB\n");
        NodeSetup misspelt = NodeSetup.defaults().withFiles(etc);
        assertThrows(IllegalArgumentException.class, () -> TestCluster.start(1, keyspaces, 1, misspelt));
    }
}
