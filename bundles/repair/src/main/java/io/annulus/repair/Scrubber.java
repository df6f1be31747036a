package io.annulus.repair;

import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Job;
import java.util.Optional;

/**
 * Has all that is on the disk read and checked, again and again, each time at such a pace that it ends within the configured time. What is
 * found damaged is healed by others. Afterwards the hash trees are made anew from the disk. Owned by the event loop.
 */
final class Scrubber {

    private static final long LOOK_NANOS = 10_000_000_000L;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long LEAST_BYTES_PER_SECOND = 64 << 10;

    private final RepairEnvironment environment;
    private final HashTrees trees;
    private Optional<Job> job = Optional.empty();
    private long begunNanos;
    private boolean closed;
    private Cancellable timer = () -> {};

    Scrubber(RepairEnvironment environment, HashTrees trees) {
        this.environment = environment;
        this.trees = trees;
    }

    /** Begins at once: after a restart it goes on where the last one was. */
    void start() {
        int seconds = environment.config().scrubSeconds();
        if (seconds > 0) {
            look(seconds);
        }
    }

    /** Whoever waits for the work still has it done. */
    void close() {
        closed = true;
        timer.cancel();
    }

    private void look(int seconds) {
        timer = environment.loop().schedule(LOOK_NANOS, () -> look(seconds));
        long now = environment.nanos();
        boolean isDue = job.isEmpty() || job.get().state().isEnd() && now - begunNanos >= seconds * SECOND_NANOS;
        if (isDue) {
            begunNanos = now;
            long pace = environment.storage().status().diskBytes() / seconds;
            Job begun = environment.storage().integrity().verify(Math.max(LEAST_BYTES_PER_SECOND, pace));
            begun.onEnd(Completion.of(done -> ended(), damage -> ended()));
            job = Optional.of(begun);
        }
    }

    /** A scrub also ends when the node stops, and that must not cost the stored hashes. */
    private void ended() {
        if (!closed) {
            trees.invalidateAll();
        }
    }
}
