package io.annulus.benchmarks.scale;

import io.annulus.api.repair.RepairRound;
import io.annulus.api.runtime.Stage;
import java.io.IOException;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Measures on three nodes in one JVM what a round of anti-entropy reads under writes, before and after a restart, and how soon a write
 * that no hint covers is repaired. The argument is the number of keys of 1 kB.
 */
public final class RepairCost {
    private static final int VALUE_BYTES = 1_000;
    private static final int WRITES_PER_SECOND = 2_000;
    private static final int NODES = 3;
    private static final double MOST_PERCENT = 5;
    private static final int MOST_SECONDS = 60;

    private final LoopbackNodes nodes;
    private final long keys;
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicLong failures = new AtomicLong();

    private RepairCost(LoopbackNodes nodes, long keys) {
        this.nodes = nodes;
        this.keys = keys;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (LoopbackNodes nodes = new LoopbackNodes(NODES, port -> port)) {
            nodes.startRing();
            RepairCost cost = new RepairCost(nodes, arguments.length == 0 ? 3_000_000 : Long.parseLong(arguments[0]));
            nodes.fill(cost.keys, VALUE_BYTES, 256);
            cost.rounds();
            cost.missedWrite();
        }
    }

    private void rounds() throws InterruptedException {
        // As long as a memtable takes to fill, so that the round meets overwritten keys.
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        writeUntil(() -> System.nanoTime() > end);
        double running = round();
        nodes.restart(0);
        nodes.awaitAll();
        double restarted = round();
        ScaleRow.print(
                String.format(
                        Locale.ROOT,
                        "bytes read by one anti-entropy round; 3 nodes in one JVM, %,d keys, %,d writes a second",
                        keys,
                        WRITES_PER_SECOND),
                "at most 5 % of the data",
                Math.max(running, restarted) <= MOST_PERCENT,
                "%.1f %%, and %.1f %% right after a restart; %d failed writes",
                running,
                restarted,
                failures.get());
    }

    /** Returns the most that one node read during a round of the first node, in percent of its data. */
    private double round() throws InterruptedException {
        long[] before = IntStream.range(0, NODES).mapToLong(this::bytesRead).toArray();
        nodes.node(0).startRepair();
        writeUntil(() -> requested().over());
        if (requested().compared() != requested().total()) {
            throw new IllegalStateException("The round is incomplete: " + requested());
        }
        return 100.0
                * IntStream.range(0, NODES)
                        .mapToLong(i -> bytesRead(i) - before[i])
                        .max()
                        .orElseThrow()
                / keys
                / VALUE_BYTES;
    }

    private RepairRound requested() {
        return nodes.node(0).repairStatus().requested().orElseThrow();
    }

    private long bytesRead(int node) {
        return nodes.node(node).repairStages().stream()
                .filter(stage -> stage.name().equals("repair.reads"))
                .mapToLong(Stage::done)
                .sum();
    }

    private void writeUntil(BooleanSupplier isOver) throws InterruptedException {
        long start = System.nanoTime();
        long written = 0;
        while (!isOver.getAsBoolean()) {
            for (long due = (System.nanoTime() - start) * WRITES_PER_SECOND / 1_000_000_000; written < due; written++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                nodes.keyspace(1)
                        .put(LoopbackNodes.key(random.nextLong(keys)), value)
                        .whenComplete((result, failure) -> failures.addAndGet(failure == null ? 0 : 1));
            }
            TimeUnit.MILLISECONDS.sleep(2);
        }
    }

    /** The coordinator stops for good, with its hint, before the owner that missed the write returns. */
    private void missedWrite() throws InterruptedException {
        byte[] key = LoopbackNodes.key(-1);
        nodes.node(2).close();
        nodes.keyspace(0).put(key, new byte[VALUE_BYTES]).toCompletableFuture().join();
        nodes.node(0).close();
        nodes.restart(2);
        long start = System.nanoTime();
        while (!holds(2, key) && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(MOST_SECONDS)) {
            TimeUnit.MILLISECONDS.sleep(250);
        }
        ScaleRow.print(
                "a write that one owner missed and no hint covers",
                "repaired within 60 s with no read",
                holds(2, key),
                "%.0f s after the owner's return",
                (System.nanoTime() - start) / 1e9);
    }

    /** Asks what each replica holds, which repairs nothing. */
    private boolean holds(int node, byte[] key) {
        return nodes
                .node(node)
                .annulus()
                .endpoints(nodes.keyspace(node).settings().name(), key, 500)
                .toCompletableFuture()
                .join()
                .stream()
                .anyMatch(replica -> replica.node().equals(LoopbackNodes.nameOf(node))
                        && !replica.siblings().isEmpty());
    }
}
