package io.annulus.replication.node.load;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the admitted operations that run at a time. The others wait here, where they hold little memory and can still be rejected. {@link Admission}
 * bounds their number. Owned by the event loop.
 */
public final class Window {

    private static final int MOST = 1 << 21;

    /** Deep enough for large batches in the commit log. */
    private static final ConcurrencyLimit.Tuning WRITES = new ConcurrencyLimit.Tuning(16, 32, 2, 20_000_000, 2);

    private final IntSupplier limit;
    private final LongSupplier mostBytes;
    private final Optional<ConcurrencyLimit> adaptive;
    /** With the bytes of each. */
    private final Map<Runnable, Long> waiting = new LinkedHashMap<>();

    private int running;
    private long runningBytes;
    /** Operations that have got a place after a wait, and which a later call must not overtake. */
    private int starting;

    private Window(IntSupplier limit, LongSupplier mostBytes, Optional<ConcurrencyLimit> adaptive) {
        this.limit = limit;
        this.mostBytes = mostBytes;
        this.adaptive = adaptive;
    }

    /**
     * For the writes of one client, which can only end as unknown once they are sent. It starts small and doubles with each round trip while they are
     * quick, so a burst or a sudden lack of CPU queues here and not at the replicas.
     */
    public static Window ofWrites(long nowNanos, LongSupplier mostBytes) {
        ConcurrencyLimit adaptive = new ConcurrencyLimit(WRITES, MOST, nowNanos);
        return new Window(adaptive::get, mostBytes, Optional.of(adaptive));
    }

    /** As {@link #ofWrites}, for operations whose bytes do not matter. */
    public static Window adaptive(long nowNanos) {
        return ofWrites(nowNanos, () -> Long.MAX_VALUE);
    }

    public static Window of(IntSupplier limit) {
        return new Window(limit, () -> Long.MAX_VALUE, Optional.empty());
    }

    /** Takes a place if one is free. {@link #leave} must follow. */
    public boolean tryEnter(long bytes) {
        return waiting.isEmpty() && starting == 0 && take(bytes);
    }

    /** Runs {@code entered} once a place has been taken for it, in order of arrival. {@link #started} and {@link #leave} must follow. */
    public void await(long bytes, Runnable entered) {
        waiting.put(entered, bytes);
        letIn();
    }

    public void started() {
        starting--;
    }

    /** Stops waiting. */
    public void cancel(Runnable entered) {
        waiting.remove(entered);
        letIn();
    }

    /**
     * Frees a place.
     *
     * @param tookNanos since the operation entered; 0 if it was rejected without a start
     * @param givenNanos its timeout
     */
    public void leave(long bytes, long nowNanos, long tookNanos, long givenNanos) {
        if (adaptive.isPresent() && tookNanos > 0) {
            adaptive.get().ended(nowNanos, tookNanos, givenNanos, running);
        }
        running--;
        runningBytes -= bytes;
        letIn();
    }

    private void letIn() {
        while (!waiting.isEmpty()) {
            Map.Entry<Runnable, Long> first = waiting.entrySet().iterator().next();
            if (!take(first.getValue())) {
                return;
            }
            Runnable next = first.getKey();
            waiting.remove(next);
            starting++;
            next.run();
        }
    }

    /** A lone operation fits at any size. */
    private boolean take(long bytes) {
        if (running >= limit.getAsInt() || running > 0 && runningBytes + bytes > mostBytes.getAsLong()) {
            return false;
        }
        running++;
        runningBytes += bytes;
        return true;
    }
}
