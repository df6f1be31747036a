package io.annulus.repair.backup.disk;

import io.annulus.api.transfer.Progress;
import io.annulus.spi.health.ClassLoaders;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Works on several slices at a time and adds up their progress. The creating thread works too, and only it calls the {@link Progress}. */
final class SliceThreads {
    private static final long REPORT_MILLIS = 200;

    interface Task {
        void run(int index, Progress progress) throws IOException, InterruptedException;
    }

    private final Thread owner = Thread.currentThread();
    private final int threads;
    private final Progress progress;
    private final Runnable step;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /** Guarded by this, as is the next. */
    private long keys;

    private double share;

    /** @param step runs with each report on any thread, and throws to stop the work */
    SliceThreads(int threads, Progress progress, Runnable step) {
        this.threads = threads;
        this.progress = progress;
        this.step = step;
    }

    /** Runs the tasks {@code from} to {@code to - 1}. The first failure stops the others, and is thrown when all have ended. */
    void run(int from, int to, IntToDoubleFunction weight, Task task) throws IOException, InterruptedException {
        AtomicInteger next = new AtomicInteger(from);
        Runnable work = () -> {
            try {
                for (int index = next.getAndIncrement(); index < to; index = next.getAndIncrement()) {
                    check();
                    task.run(index, part(weight.applyAsDouble(index)));
                }
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        };
        List<Thread> others = IntStream.range(1, Math.min(threads, to - from))
                .mapToObj(number -> new Thread(ClassLoaders.releasedAfter(work), "kv-backup-" + number))
                .toList();
        others.forEach(Thread::start);
        work.run();
        others.forEach(this::await);
        rethrow(failure.getAndSet(null));
        report();
    }

    /** @param weight the part's share of the whole work */
    Progress part(double weight) {
        return new Progress() {
            private long ownKeys;
            private double ownShare;

            @Override
            public void at(long doneKeys, double doneShare) {
                add(doneKeys - ownKeys, weight * (doneShare - ownShare));
                ownKeys = doneKeys;
                ownShare = doneShare;
                check();
                if (Thread.currentThread() == owner) {
                    report();
                }
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                check();
                (Thread.currentThread() == owner ? progress : Progress.NONE).pause(time);
            }
        };
    }

    /** @throws CancellationException if the work must stop */
    void check() {
        if (failure.get() != null || Thread.currentThread().isInterrupted()) {
            throw new CancellationException("It was interrupted.");
        }
        step.run();
    }

    private synchronized void add(long moreKeys, double moreShare) {
        keys += moreKeys;
        share += moreShare;
    }

    private synchronized void report() {
        progress.at(keys, Math.min(1, (float) share));
    }

    private void await(Thread thread) {
        while (thread.isAlive()) {
            try {
                thread.join(REPORT_MILLIS);
                report();
            } catch (InterruptedException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        }
    }

    private static void rethrow(Throwable failure) throws IOException, InterruptedException {
        if (failure instanceof IOException e) {
            throw e;
        } else if (failure instanceof InterruptedException e) {
            throw e;
        } else if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
    }
}
