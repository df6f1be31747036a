package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class InMemoryTest extends SingleNodeContract {

    private static final AnnulusConfig CONFIG =
            AnnulusConfig.in(Path.of("unused")).with("in.memory", "true");

    @Override
    AnnulusConfig config(Path directory) {
        return CONFIG.with("data.directory", directory.toString());
    }

    @Test
    void receiptsAndStatusSayThatNothingIsDurable() {
        for (Keyspace keyspace : List.of(causal, linearizable)) {
            assertEquals(
                    "MEMORY",
                    await(keyspace.put(TEA, TEA)).receipt().replicas().get(0).durability());
        }
        assertEquals(
                List.of("in-memory"),
                node.annulus().diagnose().stream().map(Problem::kind).toList());
        assertTrue(node.annulus().problems().get(0).startsWith("Nothing is durable"));
    }

    @Test
    void callsThatNeedADiskAreRefused() throws Exception {
        assertInstanceOf(
                UnavailableException.class,
                LoneNode.failureOf(causal.put(MILK, TEA, WriteOptions.defaults().withSyncedAcks(1))));
        assertEquals(List.of(), await(causal.get(MILK)).values());
        String refusal = assertThrows(
                        IllegalStateException.class, () -> node.snapshots().create("monday"))
                .getMessage();
        assertTrue(refusal.contains("in.memory"), refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "seeds,127.0.0.1:7801",
        "weight,0",
        "disposable.members,3",
        "bind.address,127.0.0.1",
        "gateway.port,7900",
        "path,/backups",
        "in.memory.bytes,900GB"
    })
    void contradictingSettingsAreRefused(String key, String value) {
        String refusal = assertThrows(
                        IllegalArgumentException.class,
                        () -> CONFIG.with(key, value).start().close())
                .getMessage();
        assertTrue(refusal.contains(key) && refusal.contains(value) && refusal.contains("in.memory"), refusal);
    }

    @Test
    void twentyNodesWithOneConfigurationAreIndependent() {
        List<AnnulusNode> nodes = new ArrayList<>();
        try {
            IntStream.range(0, 20).forEach(i -> nodes.add(CONFIG.start()));
            for (int i = 0; i < nodes.size(); i++) {
                nodes.get(i).awaitServing(60);
                await(nodes.get(i).keyspace("default").counter(TEA).increment(i + 1));
            }
            for (int i = 0; i < nodes.size(); i++) {
                assertEquals(
                        i + 1,
                        await(nodes.get(i).keyspace("default").counter(TEA).get()));
            }
        } finally {
            nodes.forEach(AnnulusNode::close);
        }
    }

    @Test
    void writesBeyondTheLimitAreRefused() throws Exception {
        try (AnnulusNode small = LoneNode.serving(CONFIG.with("in.memory.bytes", "16777216"))) {
            Keyspace keyspace = small.keyspace("default");
            byte[] value = new byte[128 << 10];
            new Random(1).nextBytes(value);
            int stored = 0;
            while (LoneNode.failureOf(keyspace.put(bytes("key" + stored), value)) == null) {
                assertTrue(++stored < 128, "the limit was exceeded");
            }
            assertTrue(stored > 64, "only " + stored + " values fit");
            assertArrayEquals(value, await(keyspace.get(bytes("key0"))).value().orElseThrow());
            await(small.annulus().truncate("default"));
            while (LoneNode.failureOf(keyspace.put(TEA, value)) != null) {
                assertFalse(Thread.interrupted(), "the truncation has freed no memory");
            }
        }
    }

    @Test
    void itNeedsNoLinuxFileSocketOrNativeLibrary(@TempDir Path home, @TempDir Path logs) throws Exception {
        // Even a file that is deleted again moves this time.
        Files.setLastModifiedTime(home, FileTime.fromMillis(0));
        Path log = logs.resolve("output");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + home,
                        "-Duser.home=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        InMemoryProcess.class.getName())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, child.waitFor(), Files.readString(log));
        } finally {
            child.destroyForcibly();
        }
        assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(home));
    }
}
