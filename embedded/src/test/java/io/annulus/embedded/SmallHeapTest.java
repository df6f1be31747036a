package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with default limits write large values faster than the cluster takes them. */
@Tag("thorough")
class SmallHeapTest {

    private static final int WRITES = Integer.getInteger("annulus.heap.writes", 64);

    /** 1048576 is harder and much slower: with its header such a value takes two regions of G1. */
    private static final int VALUE_BYTES = Integer.getInteger("annulus.heap.value.bytes", 1_000_000);

    @TempDir
    private Path state;

    @Test
    void nodesWithSmallHeapsRefuseWritesAndNeverRunOutOfMemory() throws Exception {
        List<Integer> ports = AnnulusNodeTest.freePorts(3);
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<Process> nodes = new ArrayList<>();
        try {
            for (int port : ports) {
                nodes.add(start(port, seeds));
            }
            for (int i = 0; i < nodes.size(); i++) {
                assertEquals("done", firstLine(nodes.get(i)), Files.readString(state.resolve(ports.get(i) + ".log")));
            }
            assertTrue(nodes.stream().allMatch(Process::isAlive));
        } finally {
            for (Process node : nodes) {
                node.destroyForcibly().waitFor();
            }
        }
    }

    private Process start(int port, String seeds) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseG1GC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-Djava.io.tmpdir=" + state,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeWriter.class.getName(),
                        state.resolve("n" + port).toString(),
                        Integer.toString(port),
                        seeds,
                        Integer.toString(WRITES),
                        Integer.toString(VALUE_BYTES))
                .redirectError(state.resolve(port + ".log").toFile())
                .start();
    }

    private static String firstLine(Process node) throws Exception {
        return CompletableFuture.supplyAsync(() -> node.inputReader()
                        .lines()
                        .filter(line -> line.equals("done") || line.contains("OutOfMemoryError"))
                        .findFirst()
                        .orElse("ended"))
                .get(240, TimeUnit.SECONDS);
    }
}
