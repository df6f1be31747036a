package io.annulus.storage;

import io.annulus.api.ring.Token;
import io.annulus.spi.runtime.EventLoop;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Hands a busy loop's lookups to other threads, a batch at a time. A lookup is repeated on the loop if a write of its key has ended meanwhile, so a
 * late result still shows every write that the loop has seen end. Owned by the event loop.
 */
final class LookupBatches {

    /** An otherwise idle loop does so many lookups in a turn itself, which is faster than waking a thread. */
    static final int FEW = 4;

    private static final int BATCH = 64;

    /** With more lookups outstanding, the threads are behind and the loop helps them. */
    private static final int MOST_OUTSTANDING = 1_024;

    /** Keys share the counts of writes by so many bits of their tokens. A collision only repeats a lookup. */
    private static final int SLOT_BITS = 12;

    /** One lookup. */
    interface Job {

        /** Searches what is in memory. Lookup thread. */
        void search();

        /**
         * Reports the result, or continues the lookup. Event loop.
         *
         * @param isCurrent whether no write of the key has ended since the job was added
         */
        void end(boolean isCurrent);
    }

    private record Added(Job job, int slot, int writes) {}

    private final EventLoop loop;
    private final Executor threads;
    private final int[] writes = new int[1 << SLOT_BITS];
    private List<Added> batch = new ArrayList<>();
    private int inTurn;
    private int outstanding;

    LookupBatches(EventLoop loop, Executor threads) {
        this.loop = loop;
        this.threads = threads;
    }

    /** Counts a lookup, and returns whether the caller should {@link #add} it instead of running it. */
    boolean takesNext() {
        if (inTurn++ == 0) {
            loop.execute(this::endTurn);
        }
        return outstanding < MOST_OUTSTANDING && (outstanding > 0 || inTurn > FEW);
    }

    void add(Token token, Job job) {
        int slot = token.arc(SLOT_BITS);
        outstanding++;
        batch.add(new Added(job, slot, writes[slot]));
        if (batch.size() == BATCH) {
            handOver();
        }
    }

    void writeEnded(Token token) {
        writes[token.arc(SLOT_BITS)]++;
    }

    private void endTurn() {
        inTurn = 0;
        if (!batch.isEmpty()) {
            handOver();
        }
    }

    private void handOver() {
        List<Added> jobs = batch;
        batch = new ArrayList<>();
        EngineThreads.runThereOrHere(threads, () -> search(jobs));
    }

    /** Lookup thread. */
    private void search(List<Added> jobs) {
        try {
            jobs.forEach(added -> added.job().search());
        } finally {
            loop.execute(() -> end(jobs.iterator()));
        }
    }

    /** If a completion throws, the loop reports that, and the rest end in a task of their own. */
    private void end(Iterator<Added> jobs) {
        try {
            while (jobs.hasNext()) {
                Added added = jobs.next();
                outstanding--;
                added.job().end(writes[added.slot()] == added.writes());
            }
        } finally {
            if (jobs.hasNext()) {
                loop.execute(() -> end(jobs));
            }
        }
    }
}
