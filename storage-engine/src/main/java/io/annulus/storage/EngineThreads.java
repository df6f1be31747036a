package io.annulus.storage;

import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/**
 * Where the work that blocks runs. Each but compaction, reads, scans and lookups runs its tasks one after the other, in order.
 *
 * @param log writes and syncs the commit log, then the memtables
 * @param store writes memtables out, and owns manifest and log segments
 * @param compaction merges sorted tables, on one thread or more
 * @param system writes the values of the node itself
 * @param reads reads sorted tables
 * @param packing packs large records that wait for the log
 * @param scans reads ranges, so that lookups never queue behind those
 * @param lookups searches memory for a busy loop, and never waits for the disk
 * @param rest pauses the calling thread for some nanoseconds
 */
public record EngineThreads(
        Executor log,
        Executor store,
        Executor compaction,
        Executor system,
        Executor reads,
        Executor packing,
        Executor scans,
        Optional<Executor> lookups,
        LongConsumer rest) {

    /** Runs a task, or fails its completion if the thread has ended already. */
    static void runOrFail(Executor thread, Completion<?> completion, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            completion.onFailure(Refusal.closed(e));
        }
    }

    /** Runs a task on a thread, or, if that has ended already, here. */
    static void runThereOrHere(Executor thread, Runnable task) {
        if (!runUnlessEnded(thread, task)) {
            task.run();
        }
    }

    /** Runs a task, unless the thread has ended already: then the engine is closed, and this returns false. */
    static boolean runUnlessEnded(Executor thread, Runnable task) {
        try {
            thread.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
