package io.annulus.embedded.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.KeyspaceStorage;
import io.annulus.api.storage.Compression;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The three nodes of a sample, or some of them, in this process. Existing samples depend on these names and addresses. */
final class SampleCluster implements AutoCloseable {

    static final List<Integer> NODES = List.of(1, 2, 3);
    static final int WAIT_SECONDS = 180;

    static final String CAUSAL = "causal";
    static final String LWW = "lww";
    static final String LINEARIZABLE = "linearizable";

    /** It has a bound on versions and a change feed. */
    static final String BOUNDED = "bounded";

    /** It was truncated, and has a backlog for a region that was never reached. */
    static final String LINKED = "linked";

    /** No node has a file for it. */
    static final String CREATED = "created";

    /** One keyspace per compression. Each has N=1, so no other replica can hide a record that its owner failed to read. */
    static final List<String> UNREPLICATED = List.of("none", "lz4", "zstd");

    static final String SNAPSHOT = "sample";

    private static final Executor NEXT_LOOK =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private final List<AnnulusNode> nodes = new ArrayList<>();

    /** Starts the first {@code count} nodes on their directories in {@code root}, and waits until they serve. */
    SampleCluster(Path root, int count, Function<AnnulusConfig, AnnulusNode> starter) {
        try {
            NODES.subList(0, count).forEach(number -> nodes.add(starter.apply(config(root, number))));
            awaitUp(count);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    static Path directory(Path root, int number) {
        return root.resolve("node" + number);
    }

    /** Nodes 1 and 2 found the ring, and node 3 joins it. No other test uses these addresses. */
    static AnnulusConfig config(Path root, int number) {
        return AnnulusConfig.in(directory(root, number))
                .withName("node" + number)
                .withAddress("127.0.78." + number, 17_878)
                .withRack("rack" + number)
                .withSeeds("127.0.78.1:17878", "127.0.78.2:17878")
                .withKeyspaces(
                        keyspace(CAUSAL, KeyspaceMode.CAUSAL, 3, Compression.LZ4),
                        keyspace(LWW, KeyspaceMode.LAST_WRITE_WINS, 3, Compression.LZ4),
                        KeyspaceSettings.ofLinearizable(LINEARIZABLE, 3),
                        keyspace("none", KeyspaceMode.LAST_WRITE_WINS, 1, Compression.NONE),
                        keyspace("lz4", KeyspaceMode.LAST_WRITE_WINS, 1, Compression.LZ4),
                        keyspace("zstd", KeyspaceMode.LAST_WRITE_WINS, 1, Compression.ZSTD))
                .with("annulus.keyspace-" + BOUNDED, "maxVersionsBehind", "2")
                .with("annulus.keyspace-" + BOUNDED, "feed", "true")
                .with("annulus.keyspace-" + LINKED, "mode", "causal");
    }

    private static KeyspaceSettings keyspace(String name, KeyspaceMode mode, int copies, Compression compression) {
        KeyspaceStorage standard = KeyspaceStorage.DEFAULT;
        return KeyspaceSettings.of(name, mode, copies)
                .with(new KeyspaceStorage(
                        standard.durability(), compression, standard.filterBits(), standard.tuning()));
    }

    static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(2L * WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    void awaitUp(int members) {
        nodes.forEach(node -> node.awaitServing(WAIT_SECONDS));
        nodes.forEach(node -> node.awaitMembersUp(members, WAIT_SECONDS));
        // On a directory that was idle for long, a node answers no reads until it has confirmed its place in the ring.
        awaitThat(
                "no node is outdated",
                () -> nodes.stream()
                        .flatMap(node -> node.annulus().diagnose().stream())
                        .noneMatch(problem -> problem.kind().equals("outdated")));
    }

    AnnulusNode node(int number) {
        return nodes.get(number - 1);
    }

    Keyspace keyspace(int node, String name) {
        return node(node).keyspace(name);
    }

    @Override
    public void close() {
        nodes.forEach(AnnulusNode::close);
    }

    static void awaitThat(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            CompletableFuture.runAsync(() -> {}, NEXT_LOOK).join();
        }
    }
}
