package io.annulus.benchmarks.scale;

import io.annulus.api.Guarantee;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.WriteOptions;
import io.annulus.benchmarks.harness.ChildProcess;
import io.annulus.embedded.AnnulusNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Default puts of new keys at a fixed rate, through some nodes and the keyspaces of {@link ZonedNodes} in turn. Failures go to standard error. Thread-safe. */
final class CheckedLoad implements AutoCloseable {

    private static final int VALUE_BYTES = 1_000;
    private static final int CHECKS_AT_ONCE = 32;
    private static final int WARM_UP_PUTS_PER_NODE = 30;

    /** A node is marked down within this time of its death. */
    private static final long DETECTION_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final List<AnnulusNode> nodes;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<?>> operations = new ArrayList<>();
    private final List<Integer> acknowledged = new ArrayList<>();
    private final List<Integer> overlapping = new ArrayList<>();
    private final List<Long> killNanos = new ArrayList<>();
    private final Random random = new Random(1);
    private int puts;
    private int gets;
    private int failed;
    private int forwardedToKilled;

    CheckedLoad(List<AnnulusNode> nodes, int perSecond) {
        this.nodes = nodes;
        warmUp();
        repeat(this::put, perSecond);
    }

    /** Adds quorum reads of keys that a quorum of owners has acknowledged. One that misses the value counts as failed. */
    void read(int perSecond) {
        repeat(this::get, perSecond);
    }

    /** Sends SIGKILL. A causal put that was forwarded to a dying node cannot be sent again, so those are counted apart. */
    void kill(ChildProcess process) {
        synchronized (this) {
            killNanos.add(System.nanoTime());
        }
        process.kill();
    }

    /** Starts no further operation, and waits for those in flight. */
    void finish() throws InterruptedException {
        close();
        timer.awaitTermination(1, TimeUnit.MINUTES);
        operations.forEach(CompletableFuture::join);
    }

    /** After {@link #finish}, counts the acknowledged puts that one of their owners lacks. It repairs nothing, and gives the journals a minute. */
    int countLacking() throws InterruptedException {
        List<Integer> lacking = lacking(acknowledged);
        for (int i = 0; i < 12 && !lacking.isEmpty(); i++) {
            TimeUnit.SECONDS.sleep(5);
            lacking = lacking(lacking);
        }
        return lacking.size();
    }

    synchronized boolean hasSucceeded() {
        return failed == 0 && !acknowledged.isEmpty();
    }

    synchronized String summary() {
        return String.format(
                Locale.ROOT,
                "%d of %,d %s failed, besides %d causal puts with unknown outcome that were forwarded to a node before it was marked down",
                failed,
                puts + gets,
                gets == 0 ? "puts" : "puts and quorum reads",
                forwardedToKilled);
    }

    @Override
    public void close() {
        timer.shutdown();
    }

    /** Patient puts of other keys, one at a time, because the nodes load code and open their streams on cores that they all share. */
    private void warmUp() {
        WriteOptions patient = WriteOptions.acks(3).withTimeoutMillis(60_000);
        for (int i = 0; i < WARM_UP_PUTS_PER_NODE * nodes.size(); i++) {
            anyNode()
                    .keyspace(keyspaceOf(i))
                    .put(LoopbackNodes.key(-1 - i), valueOf(i), patient)
                    .toCompletableFuture()
                    .join();
        }
    }

    private void repeat(Supplier<CompletionStage<?>> operation, int perSecond) {
        timer.scheduleAtFixedRate(
                () -> {
                    long began = System.nanoTime();
                    operations.add(CompletableFuture.completedFuture(operation)
                            .thenCompose(Supplier::get)
                            .handle((result, failure) -> failure == null || note(failure, began)));
                },
                0,
                1_000_000 / perSecond,
                TimeUnit.MICROSECONDS);
    }

    private synchronized boolean note(Throwable failure, long beganNanos) {
        System.err.println(failure);
        boolean isForwarded = failure.toString().contains("has not replied to the forwarded write")
                && killNanos.stream().anyMatch(kill -> Math.abs(beganNanos - kill) < DETECTION_NANOS);
        forwardedToKilled += isForwarded ? 1 : 0;
        failed += isForwarded ? 0 : 1;
        return isForwarded;
    }

    private synchronized CompletionStage<?> put() {
        int number = puts++;
        return anyNode()
                .keyspace(keyspaceOf(number))
                .put(LoopbackNodes.key(number), valueOf(number))
                .thenAccept(result -> acknowledge(number, result.receipt()));
    }

    private synchronized void acknowledge(int number, Receipt receipt) {
        acknowledged.add(number);
        if (receipt.guarantee() == Guarantee.OVERLAP) {
            overlapping.add(number);
        }
    }

    private synchronized CompletionStage<?> get() {
        if (overlapping.isEmpty()) {
            return CompletableFuture.allOf();
        }
        gets++;
        int number = overlapping.get(random.nextInt(overlapping.size()));
        return anyNode()
                .keyspace(keyspaceOf(number))
                .get(LoopbackNodes.key(number), ReadOptions.quorum())
                .thenAccept(result -> {
                    if (result.values().stream().noneMatch(value -> Arrays.equals(value, valueOf(number)))) {
                        throw new IllegalStateException("A quorum read missed put " + number + ": " + result.receipt());
                    }
                });
    }

    private List<Integer> lacking(List<Integer> numbers) {
        List<Integer> lacking = new ArrayList<>();
        for (int from = 0; from < numbers.size(); from += CHECKS_AT_ONCE) {
            List<Integer> some = numbers.subList(from, Math.min(numbers.size(), from + CHECKS_AT_ONCE));
            List<CompletableFuture<Long>> holders =
                    some.stream().map(this::countHolders).toList();
            IntStream.range(0, some.size())
                    .filter(i -> holders.get(i).join() != 3)
                    .forEach(i -> lacking.add(some.get(i)));
        }
        return lacking;
    }

    private CompletableFuture<Long> countHolders(int number) {
        byte[] value = valueOf(number);
        return nodes.get(0)
                .annulus()
                .endpoints(keyspaceOf(number), LoopbackNodes.key(number), 5_000)
                .toCompletableFuture()
                .thenApply(replicas -> replicas.stream()
                        .filter(replica -> replica.role() == ReplicaAnswer.Role.OWNER)
                        .flatMap(replica -> replica.siblings().stream())
                        .filter(sibling -> Arrays.equals(sibling.value(), value))
                        .count());
    }

    private AnnulusNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private static String keyspaceOf(int number) {
        return ZonedNodes.KEYSPACES.get(number % ZonedNodes.KEYSPACES.size()).name();
    }

    private static byte[] valueOf(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
