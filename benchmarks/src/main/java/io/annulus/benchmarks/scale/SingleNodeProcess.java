package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.storage.Durability;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * The child process of a {@link FilledStore}: one embedded node with default settings that runs one {@link Step} and prints
 * {@code name=value} lines. The arguments are the step, the data directory, the number of keys and the value size.
 */
public final class SingleNodeProcess {

    private static final String KEYSPACE = "scale";
    private static final int START_LIMIT_SECONDS = 600;
    private static final int MAX_IN_FLIGHT = 128;
    private static final int MAX_IN_FLIGHT_BYTES = 2 << 20;
    private static final int QUIET_SECONDS = 3;
    private static final int MAX_READS = 1_000_000;

    private final AnnulusNode node;
    private final Keyspace keyspace;
    private final Path data;
    private final int keys;
    private final int valueBytes;
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicLong failures = new AtomicLong();

    /** What the process does. */
    enum Step {
        /** Writes all keys with incompressible values. */
        FILL,
        /** Waits until the replayed commit log is flushed and compaction is idle. */
        SETTLE,
        /** Measures the time until the first read is answered, and then the heap in use. */
        RESTART,
        /** Measures uniform reads after a warm-up of the same length, and then counts the open files. */
        READ,
    }

    private SingleNodeProcess(AnnulusNode node, Path data, int keys, int valueBytes) {
        this.node = node;
        this.keyspace = node.keyspace(KEYSPACE);
        this.data = data;
        this.keys = keys;
        this.valueBytes = valueBytes;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Program.runChild(() -> {
            long startNanos = System.nanoTime();
            Path data = Path.of(args[1]);
            try (AnnulusNode node = AnnulusConfig.in(data)
                    .withKeyspaces(KeyspaceSettings.of(KEYSPACE, KeyspaceMode.LAST_WRITE_WINS, 1)
                            .with(Durability.WRITTEN))
                    .start()) {
                node.awaitServing(START_LIMIT_SECONDS);
                new SingleNodeProcess(node, data, Integer.parseInt(args[2]), Integer.parseInt(args[3]))
                        .run(Step.valueOf(args[0]), startNanos);
            }
            return 0;
        });
    }

    private void run(Step step, long startNanos) throws InterruptedException {
        switch (step) {
            case FILL -> perSecond(keys, this::put);
            case SETTLE -> settle();
            case RESTART -> restart(startNanos);
            case READ -> read();
        }
        print("failures", failures.get());
    }

    private void settle() throws InterruptedException {
        long before = -1;
        for (long now = sizeOf(data.toFile()); now != before; now = sizeOf(data.toFile())) {
            before = now;
            TimeUnit.SECONDS.sleep(QUIET_SECONDS);
        }
    }

    private void restart(long startNanos) {
        get(0).toCompletableFuture().join();
        print("serveMillis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        ManagementFactory.getMemoryMXBean().gc();
        ManagementFactory.getMemoryMXBean().gc();
        print(
                "heapBytes",
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    private void read() throws InterruptedException {
        int reads = Math.min(keys, MAX_READS);
        perSecond(reads, ignored -> get(random.nextInt(keys)));
        print("readsPerSecond", perSecond(reads, ignored -> get(random.nextInt(keys))));
        print("openFiles", new File("/proc/self/fd").list().length);
        print("sstables", node.annulus().status().storage().sstables());
        print("valueFiles", data.resolve("values").toFile().list().length);
    }

    private CompletionStage<?> put(int number) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        return keyspace.put(key(number), value);
    }

    private CompletionStage<?> get(int number) {
        return keyspace.get(key(number)).thenAccept(found -> {
            if (found.values().size() != 1) {
                throw new IllegalStateException(
                        "Key " + number + " has " + found.values().size() + " values.");
            }
        });
    }

    private long perSecond(int count, IntFunction<CompletionStage<?>> operation) throws InterruptedException {
        int window = Math.max(1, Math.min(MAX_IN_FLIGHT, MAX_IN_FLIGHT_BYTES / valueBytes));
        Semaphore permits = new Semaphore(window);
        long startNanos = System.nanoTime();
        for (int i = 0; i < count; i++) {
            permits.acquire();
            operation.apply(i).whenComplete((result, failure) -> {
                if (failure != null && failures.getAndIncrement() == 0) {
                    failure.printStackTrace();
                }
                permits.release();
            });
        }
        permits.acquire(window);
        return TimeUnit.SECONDS.toNanos(count) / (System.nanoTime() - startNanos);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(Long.BYTES, number).array();
    }

    /** Uses {@link File}, which tolerates files that compaction deletes meanwhile. */
    private static long sizeOf(File file) {
        File[] children = file.listFiles();
        long bytes = file.length();
        for (int i = 0; children != null && i < children.length; i++) {
            bytes += sizeOf(children[i]);
        }
        return bytes;
    }

    private static void print(String name, long value) {
        System.out.println(name + "=" + value);
    }
}
