package io.annulus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A consumer's test creates a keyspace as its program does. */
class CreateKeyspaceTest {

    private static final byte[] KEY = "key".getBytes(UTF_8);

    @Test
    void aCreatedKeyspaceIsServedByEveryNodeAndAfterARestart() {
        try (TestCluster cluster = TestCluster.start(3, List.of(), 1)) {
            cluster.createKeyspace("locks", Map.of("mode", "linearizable"));
            assertTrue(cluster.keyspace("locks", 1)
                    .putIfAbsent(KEY, KEY)
                    .toCompletableFuture()
                    .join()
                    .applied());

            cluster.crash(3);
            cluster.restart(3);
            cluster.awaitAllUp();

            assertArrayEquals(
                    KEY,
                    cluster.keyspace("locks", 3)
                            .get(KEY)
                            .toCompletableFuture()
                            .join()
                            .value()
                            .orElseThrow());
        }
    }
}
