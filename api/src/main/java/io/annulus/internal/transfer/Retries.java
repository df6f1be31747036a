package io.annulus.internal.transfer;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.StoreClosedException;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.transfer.Progress;
import io.annulus.internal.task.Blocking;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Repeats steps that can be repeated, through outages of at least a minute. */
public final class Retries {
    private static final int TRIES = 60;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private Retries() {}

    /** @throws AnnulusException the last failure, or one that no retry can help */
    public static <T> T call(Progress progress, Supplier<T> step) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            checkInterrupt();
            try {
                return step.get();
            } catch (AnnulusException e) {
                pauseOrThrow(progress, tries, e);
            }
        }
    }

    /** Pauses before the next try, or throws the failure if it was the last try or no retry can help. */
    public static void pauseOrThrow(Progress progress, int tries, AnnulusException failure)
            throws InterruptedException {
        if (tries == TRIES || failure instanceof LimitExceededException || failure instanceof StoreClosedException) {
            throw failure;
        }
        progress.pause(PAUSE);
    }

    public static Chunk<StoredRecord> page(Progress progress, Keyspace keyspace, Cursor cursor)
            throws InterruptedException {
        return call(progress, () -> Blocking.await(keyspace.records().read(cursor)));
    }

    /** The cluster's time. */
    public static long nowMillis(Progress progress, Keyspace keyspace) throws InterruptedException {
        return call(progress, () -> Blocking.await(keyspace.confirmedTime())).toEpochMilli();
    }

    /**
     * Each try waits for the writes from before the first one. Pauses measure that age, because a test cluster's time is virtual.
     *
     * @param onHiding gets the nodes that could hide a write, if there are any; it throws an {@link AnnulusException} to wait on
     */
    public static void standIns(Progress progress, Keyspace keyspace, Consumer<Set<NodeId>> onHiding)
            throws InterruptedException {
        AtomicInteger pauses = new AtomicInteger();
        call(progress, () -> standInsOnce(keyspace, PAUSE.multipliedBy(pauses.getAndIncrement()), onHiding));
    }

    /** One try of {@link #standIns}. Returns the nodes that could hide a write. */
    public static Set<NodeId> standInsOnce(Keyspace keyspace, Duration age, Consumer<Set<NodeId>> onHiding) {
        Set<NodeId> hiding = Blocking.await(keyspace.records().awaitStandIns(age));
        if (!hiding.isEmpty()) {
            onHiding.accept(hiding);
        }
        return hiding;
    }

    public static Optional<ReceivedDeletes> deletes(Progress progress, Keyspace keyspace) throws InterruptedException {
        return call(progress, () -> Blocking.await(ExportSource.deletesOf(keyspace, true)));
    }

    public static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Runs a batch, and again for the items that failed. */
    public static <I, T> void batch(
            Progress progress, List<I> items, Function<List<I>, CompletionStage<List<KeyResult<T>>>> operation)
            throws InterruptedException {
        List<I> left = new ArrayList<>(items);
        call(progress, () -> {
            List<I> tried = List.copyOf(left);
            List<KeyResult<T>> results = Blocking.await(operation.apply(tried));
            left.clear();
            IntStream.range(0, tried.size())
                    .filter(i -> results.get(i).failure().isPresent())
                    .forEach(i -> left.add(tried.get(i)));
            results.forEach(KeyResult::orElseThrow);
            return results;
        });
    }
}
