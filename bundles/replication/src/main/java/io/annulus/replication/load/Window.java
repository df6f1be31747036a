package io.annulus.replication.load;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Limits the admitted operations that run at a time. The others wait here, where they hold little memory and can still be rejected. {@link Admission}
 * bounds their number. Owned by the event loop.
 */
public final class Window {

    private static final int MOST = 1 << 21;

    /** Deep enough for large batches in the commit log. */
    private static final ConcurrencyLimit.Tuning WRITES = new ConcurrencyLimit.Tuning(16, 32, 2, 20_000_000, 2);

    private final IntSupplier limit;
    private final Optional<ConcurrencyLimit> adaptive;
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private int running;

    private Window(IntSupplier limit, Optional<ConcurrencyLimit> adaptive) {
        this.limit = limit;
        this.adaptive = adaptive;
    }

    /**
     * For the writes of one client, which can only end as unknown once they are sent. It starts small and doubles with each round trip while they are
     * quick, so a burst or a sudden lack of CPU queues here and not at the replicas.
     */
    public static Window ofWrites(long nowNanos) {
        ConcurrencyLimit adaptive = new ConcurrencyLimit(WRITES, MOST, nowNanos);
        return new Window(adaptive::get, Optional.of(adaptive));
    }

    static Window of(IntSupplier limit) {
        return new Window(limit, Optional.empty());
    }

    /** Takes a place if one is free. {@link #leave} must follow. */
    public boolean tryEnter() {
        boolean isFree = waiting.isEmpty() && running < limit.getAsInt();
        running += isFree ? 1 : 0;
        return isFree;
    }

    /** Runs {@code entered} once a place has been taken for it, in order of arrival. {@link #leave} must follow. */
    public void await(Runnable entered) {
        waiting.add(entered);
    }

    /** Stops waiting. */
    public void cancel(Runnable entered) {
        waiting.remove(entered);
    }

    /**
     * Frees a place.
     *
     * @param tookNanos since the operation entered; 0 if it was rejected without a start
     * @param givenNanos its timeout
     */
    public void leave(long nowNanos, long tookNanos, long givenNanos) {
        if (adaptive.isPresent() && tookNanos > 0) {
            adaptive.get().ended(nowNanos, tookNanos, givenNanos, running);
        }
        running--;
        while (!waiting.isEmpty() && running < limit.getAsInt()) {
            Runnable next = waiting.iterator().next();
            waiting.remove(next);
            running++;
            next.run();
        }
    }
}
