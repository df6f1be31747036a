package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads on three real nodes compute one linearizable key. {@code -Dannulus.hot.seconds=60} is the full size. */
class HotComputeTest {
    private static final String HOST = "127.0.0.1";
    private static final int THREADS = 24;
    private static final List<AnnulusNode> NODES = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        List<Integer> ports = AnnulusNodeTest.freePorts(3);
        String[] seeds = ports.stream().map(port -> HOST + ":" + port).toArray(String[]::new);
        for (int port : ports) {
            NODES.add(AnnulusConfig.in(directory.resolve("n" + port))
                    .withName("n" + port)
                    .withAddress(HOST, port)
                    .withSeeds(seeds)
                    .withKeyspaces(KeyspaceSettings.ofLinearizable("ids", 3))
                    .start());
        }
        NODES.forEach(node -> node.awaitMembersUp(3, 60));
        NODES.forEach(node -> node.awaitServing(60));
    }

    @AfterAll
    static void close() {
        NODES.parallelStream().forEach(AnnulusNode::close);
    }

    @Test
    void noCallFailsAndEachGetsItsOwnNumber() {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("annulus.hot.seconds", 1));
        Set<Long> numbers = ConcurrentHashMap.newKeySet();

        IntStream.range(0, THREADS)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> count(map(i % 3), endNanos, numbers), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        assertEquals(Optional.of((long) numbers.size()), map(0).get("next"));
    }

    @Test
    void aFunctionMayReadAndWriteItsOwnKey() {
        TypedMap<String, Long> map = map(0);

        Optional<Long> result = map.compute("own", before -> {
            map.putIfAbsent("own", 20L);
            return Optional.of(before.orElse(0L) + map.get("own").orElseThrow());
        });

        assertEquals(Optional.of(40L), result);
    }

    private static void count(TypedMap<String, Long> map, long endNanos, Set<Long> numbers) {
        do {
            long number =
                    map.compute("next", n -> Optional.of(n.orElse(0L) + 1)).orElseThrow();
            assertTrue(numbers.add(number), "returned twice: " + number);
        } while (System.nanoTime() - endNanos < 0);
    }

    private static TypedMap<String, Long> map(int node) {
        return TypedMap.of(NODES.get(node).keyspace("ids"), Codecs.STRING, Codecs.LONG, Siblings.error());
    }
}
