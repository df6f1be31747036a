package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.StorageFullException;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.storage.Aside.Work;
import io.annulus.storage.merge.ValueGoneException;
import io.annulus.storage.sstable.SSTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Ends lookups, on the loop as far as memory answers, and runs what reads files on the read threads; called on the loop,
 * bounded.
 */
final class Reads {

    /** Above so many that wait merges slow down: what few threads read in a millisecond. */
    private static final int PRESSING = 256;

    private final EventLoop loop;
    private final Executor threads;
    private final Executor scans;
    private final int limit;
    private final BlockLoads loads;
    private final Optional<LookupBatches> batches;
    private final ReadCounts counts = new ReadCounts();

    /** Without scans, which take long by themselves, and for which no caller waits. */
    private final Backlog lookups;

    /** Owned by the loop. */
    private int waiting;

    private long done;
    private long refused;

    Reads(EngineParts parts) {
        this.loop = parts.loop();
        this.threads = parts.threads().reads();
        this.scans = parts.threads().scans();
        this.limit = parts.config().queuedReads();
        this.loads = new BlockLoads(loop, threads);
        this.lookups = new Backlog(loop);
        this.batches = parts.threads().lookups().map(pool -> new LookupBatches(loop, pool));
    }

    /** Begins a read here, or on a lookup thread if there are any and the loop is busy. */
    void begin(Token token, TableRead read) {
        if (batches.isPresent() && batches.get().takesNext()) {
            batches.get().add(token, read);
        } else {
            read.run();
        }
    }

    void writeEnded(Token token) {
        if (batches.isPresent()) {
            batches.get().writeEnded(token);
        }
    }

    /** The source of blocks for lookups. */
    BlockLoads loads() {
        return loads;
    }

    /** What lookups cost; any thread. */
    ReadCounts counts() {
        return counts;
    }

    /**
     * Ends a lookup: at once when all it needs is in memory.
     *
     * @param again run when the lookup has to be made anew
     */
    void end(Lookup lookup, Runnable again, Completion<Optional<byte[]>> completion) {
        if (lookup.isComplete()) {
            answer(lookup, again, completion);
        } else if (waiting >= limit) {
            refused++;
            completion.onFailure(
                    new StorageFullException("the read queue is full (" + waiting + " reads); retry later"));
        } else {
            waiting++;
            lookups.begin();
            lookup.requestMissing(() -> {
                lookups.end();
                waiting--;
                done++;
                if (!lookup.isComplete()) {
                    again.run();
                } else {
                    answer(lookup, again, completion);
                }
            });
        }
    }

    /** Whether lookups wait long for files, or many reads do; loop. */
    boolean isPressed() {
        return lookups.isLate() || waiting > PRESSING;
    }

    /** Those that wait for files; loop. */
    Stage stage() {
        return new Stage("storage.reads", "reads", waiting, limit, done, refused);
    }

    private void answer(Lookup lookup, Runnable again, Completion<Optional<byte[]>> completion) {
        lookup.count(counts);
        if (lookup.isLight()) {
            outcome(lookup::record, completion).run();
            return;
        }
        Completion<Optional<byte[]>> end = Completion.of(
                found -> {
                    lookups.end();
                    completion.onResult(found);
                },
                failure -> {
                    lookups.end();
                    if (failure instanceof ValueGoneException) {
                        again.run();
                    } else {
                        completion.onFailure(failure);
                    }
                });
        lookups.begin();
        submit(threads, List.of(), lookup::record, end);
    }

    /** Runs a scan of tables that the caller has retained; they are released in any case. */
    <T> void submit(List<SSTable> retained, Work<T> work, Completion<T> completion) {
        submit(scans, retained, work, completion);
    }

    private <T> void submit(Executor pool, List<SSTable> retained, Work<T> work, Completion<T> completion) {
        if (waiting >= limit) {
            refused++;
            retained.forEach(SSTable::release);
            completion.onFailure(
                    new StorageFullException("the read queue is full (" + waiting + " reads); retry later"));
            return;
        }
        waiting++;
        try {
            pool.execute(() -> run(retained, work, completion));
        } catch (RejectedExecutionException e) {
            waiting--;
            retained.forEach(SSTable::release);
            completion.onFailure(Refusal.closed(e));
        }
    }

    private <T> void run(List<SSTable> retained, Work<T> work, Completion<T> completion) {
        try {
            Runnable end = outcome(work, completion);
            loop.execute(() -> {
                waiting--;
                done++;
                end.run();
            });
        } finally {
            retained.forEach(SSTable::release);
        }
    }

    /** Runs work, and returns the task that reports its result. */
    static <T> Runnable outcome(Work<T> work, Completion<T> completion) {
        try {
            T result = work.run();
            return () -> completion.onResult(result);
        } catch (IOException | CorruptRecordException e) {
            CorruptDataException failure = unreadable(e);
            return () -> completion.onFailure(failure);
        } catch (Throwable e) {
            return () -> completion.onFailure(e);
        }
    }

    static CorruptDataException unreadable(Exception cause) {
        return new CorruptDataException("stored records cannot be read: " + cause, cause);
    }
}
