package io.annulus.benchmarks.cluster;

import io.annulus.api.Keyspace;
import io.annulus.rig.load.LoadDriver;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;

/** Load that is not measured: the initial writes, and steps that let the JIT compiler finish. One thread. */
public final class WarmUp {

    private static final int LOAD_ATTEMPTS = 3;
    private static final int LARGE_VALUE_BYTES = 20_000;

    private WarmUp() {}

    /** Runs the mix on a keyspace, on keys of its own. Its writes are calls of {@link Keyspace#update}, as most of YCSB's are. */
    public static void run(Keyspace keyspace, int seconds) throws InterruptedException {
        run(Step.MIX, new AnnulusStore(keyspace, Contender.ANNULUS_CAUSAL), new Dataset(1000, 1024), seconds);
    }

    static void run(Step step, Store store, Dataset dataset, int seconds) throws InterruptedException {
        Window ignored = new Window();
        Load load = step.start(store, dataset, () -> ignored);
        TimeUnit.SECONDS.sleep(seconds);
        int unanswered = load.stop();
        if (unanswered > 0) {
            throw new IllegalStateException(unanswered + " operations of the warm-up got no reply.");
        }
    }

    /** Writes every key once. Failed writes are retried, because a store that has just started may time out. */
    static void writeAllKeys(Store store, Dataset dataset) {
        // Ignite syncs its own copy on the calling thread, so one thread would wait for the disk once per key.
        ExecutorService callers = Executors.newFixedThreadPool(inFlight(dataset));
        try {
            writeKeys(store, dataset, 0, callers);
        } finally {
            callers.shutdownNow();
        }
    }

    /** As {@link #writeAllKeys}, from the key with the number {@code first} on. */
    static void writeKeys(Store store, Dataset dataset, int first, Executor callers) {
        List<Long> remaining = LongStream.range(first, dataset.keys()).boxed().toList();
        AtomicReference<Throwable> lastFailure = new AtomicReference<>();
        for (int attempt = 0; attempt < LOAD_ATTEMPTS && !remaining.isEmpty(); attempt++) {
            remaining = write(store, dataset, remaining, callers, lastFailure);
        }
        if (!remaining.isEmpty()) {
            throw new IllegalStateException(
                    remaining.size() + " keys could not be written in " + LOAD_ATTEMPTS + " attempts.",
                    lastFailure.get());
        }
    }

    private static List<Long> write(
            Store store,
            Dataset dataset,
            List<Long> numbers,
            Executor callers,
            AtomicReference<Throwable> lastFailure) {
        Queue<Long> failed = new ConcurrentLinkedQueue<>();
        LoadDriver.run(numbers.size(), inFlight(dataset), i -> {
            long number = numbers.get(i);
            CompletableFuture<Void> ended = new CompletableFuture<>();
            callers.execute(() -> store.put(
                    dataset.key(number), dataset.newValue(number, new SplittableRandom(number)), (value, failure) -> {
                        if (failure != null) {
                            lastFailure.set(failure);
                            failed.add(number);
                        }
                        ended.complete(null);
                    }));
            return ended;
        });
        return List.copyOf(failed);
    }

    private static int inFlight(Dataset dataset) {
        return dataset.valueBytes() > LARGE_VALUE_BYTES ? 8 : 64;
    }
}
