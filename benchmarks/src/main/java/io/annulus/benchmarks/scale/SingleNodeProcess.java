package io.annulus.benchmarks.scale;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.Machine;
import io.annulus.benchmarks.harness.Result;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.LoadDriver;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.NodeProgram;
import io.annulus.rig.sim.TestData;
import java.io.File;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * The child process of a {@link FilledStore}: one embedded node with default settings in the working directory. A request is a
 * {@link Step}, the number of keys and the value size. A failed operation ends the process.
 */
public final class SingleNodeProcess {

    static final String KEYSPACE = "scale";
    static final String DATA = "data";

    private static final int MAX_IN_FLIGHT = 128;
    private static final int MAX_IN_FLIGHT_BYTES = 2 << 20;
    private static final int QUIET_SECONDS = 3;
    private static final int MAX_READS = 1_000_000;
    private static final int MAX_OVERWRITES = 3_000_000;

    private final AnnulusNode node;
    private final Keyspace keyspace;
    private final int keys;
    private final int valueBytes;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Result result = new Result();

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
        /** Measures uniform overwrites, enough for several flushes, after a warm-up. */
        WRITE,
    }

    private SingleNodeProcess(AnnulusNode node, int keys, int valueBytes) {
        this.node = node;
        this.keyspace = node.keyspace(KEYSPACE);
        this.keys = keys;
        this.valueBytes = valueBytes;
    }

    public static void main(String[] args) {
        long startNanos = System.nanoTime();
        NodeProgram.run(args, node -> request -> {
            String[] words = request.split(" ");
            return new SingleNodeProcess(node, Integer.parseInt(words[1]), Integer.parseInt(words[2]))
                    .run(Step.valueOf(words[0]), startNanos)
                    .toJson();
        });
    }

    private Result run(Step step, long startNanos) throws IOException, InterruptedException {
        switch (step) {
            case FILL -> drive(keys, this::put);
            case SETTLE -> settle();
            case RESTART -> restart(startNanos);
            case READ -> read();
            case WRITE -> overwrite();
        }
        return result;
    }

    private void settle() throws InterruptedException {
        long before = -1;
        for (long now = Directories.sizeOf(new File(DATA)); now != before; now = Directories.sizeOf(new File(DATA))) {
            before = now;
            TimeUnit.SECONDS.sleep(QUIET_SECONDS);
        }
    }

    private void restart(long startNanos) {
        get(0).toCompletableFuture().join();
        result.put("serveMillis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        System.gc();
        result.put("heapBytes", Machine.liveHeap());
    }

    private void read() throws IOException {
        int reads = Math.min(keys, MAX_READS);
        drive(reads, ignored -> get(random.nextInt(keys)));
        LoadDriver.Outcome measured = drive(reads, ignored -> get(random.nextInt(keys)));
        result.put("readsPerSecond", measured.perSecond());
        measured.latencies().report("read", result::put);
        result.put("openFiles", Machine.descriptors());
        result.put("sstables", node.annulus().status().storage().sstables());
        result.put("valueFiles", new File(DATA, "values").list().length);
    }

    private void overwrite() {
        int writes = Math.min(keys, MAX_OVERWRITES);
        drive(1 + writes / 4, ignored -> put(random.nextInt(keys)));
        result.put(
                "writesPerSecond",
                drive(writes, ignored -> put(random.nextInt(keys))).perSecond());
    }

    private CompletionStage<?> put(int number) {
        return keyspace.put(TestData.key(number), NumberedKeys.value(number, valueBytes));
    }

    private CompletionStage<?> get(int number) {
        return keyspace.get(TestData.key(number)).thenAccept(found -> {
            if (found.values().size() != 1) {
                throw new IllegalStateException(
                        "Key " + number + " has " + found.values().size() + " values.");
            }
        });
    }

    private LoadDriver.Outcome drive(int count, IntFunction<CompletionStage<?>> operation) {
        int window = Math.max(1, Math.min(MAX_IN_FLIGHT, MAX_IN_FLIGHT_BYTES / valueBytes));
        return LoadDriver.runOrThrow(count, window, operation);
    }
}
