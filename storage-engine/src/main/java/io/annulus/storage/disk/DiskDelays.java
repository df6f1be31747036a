package io.annulus.storage.disk;

import io.annulus.spi.loop.Delays;
import io.annulus.spi.loop.Wait;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** Times the tasks of the threads for which requests wait, and reports the slow ones. Any thread. */
final class DiskDelays {

    private final Delays delays;
    private final AtomicLong begunInBackground = new AtomicLong();
    private final AtomicLong endedInBackground = new AtomicLong();

    DiskDelays(Delays delays) {
        this.delays = delays;
    }

    Executor ofLog(Executor thread) {
        return task -> thread.execute(() -> {
            long beginNanos = delays.nanos();
            long endedBefore = endedInBackground.get();
            task.run();
            delays.workEnded(begunInBackground.get() > endedBefore ? Wait.SYNC_BEHIND_FLUSH : Wait.SYNC, beginNanos);
        });
    }

    Executor ofReads(Executor threads) {
        return task -> threads.execute(() -> {
            long beginNanos = delays.nanos();
            task.run();
            delays.workEnded(Wait.DISK_READ, beginNanos);
        });
    }

    /** For the threads that flush and compact. */
    Executor ofBackground(Executor threads) {
        return task -> threads.execute(() -> {
            begunInBackground.incrementAndGet();
            try {
                task.run();
            } finally {
                endedInBackground.incrementAndGet();
            }
        });
    }
}
