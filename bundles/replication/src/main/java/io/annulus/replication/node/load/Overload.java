package io.annulus.replication.node.load;

import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.TimeSource;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Distinguishes overload from a long queue that a program has chosen. A node is overloaded once it keeps rejecting operations for lack of memory
 * or time, or started ones keep coming close to their timeouts. Only then does it limit its queue by delay. Owned by the event loop, unless a method says otherwise.
 */
final class Overload {
    private static final long LOOK_NANOS = 25_000_000;
    private static final int SAMPLE = 32;
    private static final ConcurrencyLimit.Tuning TUNING =
            new ConcurrencyLimit.Tuning(ConcurrencyLimit.LEAST, 256, 1.5, 1_000_000, 0);

    /** Rejections in so many looks in a row are more than a burst. */
    private static final int FULL_LOOKS = 2;

    private static final int CALM_LOOKS = 4;

    /** After 30 s the limit is lifted, or a program that retries at once would be rejected for ever. */
    private static final int FIRST_TERM_LOOKS = 1_200;

    /** Each lift refills the queue, so the term doubles while the overload returns. */
    private static final int MOST_TERM_LOOKS = 16 * FIRST_TERM_LOOKS;

    /** Operations that are close to their timeouts for less time have only met a stall. */
    private static final long STALL_NANOS = 500_000_000;

    private final EventLoop loop;
    private final TimeSource time;
    private final int most;
    private Optional<ConcurrencyLimit> adaptive = Optional.empty();
    private boolean isWatching;
    private int looks;
    private int termLooks = FIRST_TERM_LOOKS;
    private int calmLooks;
    private double parts;
    private int count;
    private OptionalLong criticalSinceNanos = OptionalLong.empty();

    /** Set by any thread, and cleared by the event loop. */
    private volatile boolean hasRejected;

    /** Written on the event loop, read by any thread. */
    private volatile int limit;

    /** Written on the event loop, read by any thread. */
    private volatile boolean isLimiting;

    Overload(EventLoop loop, TimeSource time, int most) {
        this.loop = loop;
        this.time = time;
        this.most = most;
        this.limit = most;
    }

    /** Any thread. */
    int limit() {
        return limit;
    }

    /** Any thread. */
    void rejected() {
        if (!hasRejected) {
            hasRejected = true;
        }
    }

    /** Whether so many operations may wait or run. Any thread. */
    boolean admits(long operations) {
        return !isLimiting || operations <= limit;
    }

    void ended(long nowNanos, long tookNanos, long queuedNanos, long givenNanos, int underway) {
        if (adaptive.isPresent()) {
            adaptive.get().ended(nowNanos, tookNanos, givenNanos, underway);
            limit = adaptive.get().get();
        } else if (staysCritical(nowNanos, (double) (tookNanos - queuedNanos) / givenNanos)) {
            begin();
        }
        if (!isWatching && (hasRejected || adaptive.isPresent())) {
            isWatching = true;
            hasRejected = false;
            looks = 0;
            loop.schedule(LOOK_NANOS, this::look);
        }
    }

    private boolean staysCritical(long nowNanos, double part) {
        parts += part;
        if (++count < SAMPLE) {
            return false;
        }
        boolean isCritical = parts / count > ConcurrencyLimit.CRITICAL_PART;
        parts = 0;
        count = 0;
        criticalSinceNanos = isCritical ? OptionalLong.of(criticalSinceNanos.orElse(nowNanos)) : OptionalLong.empty();
        return nowNanos - criticalSinceNanos.orElse(nowNanos) > STALL_NANOS;
    }

    private void begin() {
        adaptive = Optional.of(new ConcurrencyLimit(TUNING, most, time.nanos()));
        limit = adaptive.get().get();
        isLimiting = true;
        criticalSinceNanos = OptionalLong.empty();
        calmLooks = 0;
    }

    private void look() {
        calmLooks = hasRejected ? 0 : calmLooks + 1;
        hasRejected = false;
        looks++;
        if (calmLooks >= (adaptive.isPresent() ? CALM_LOOKS : 1) || looks >= termLooks) {
            termLooks = looks >= termLooks ? Math.min(MOST_TERM_LOOKS, 2 * termLooks) : FIRST_TERM_LOOKS;
            adaptive = Optional.empty();
            isLimiting = false;
            limit = most;
            isWatching = false;
            return;
        }
        if (adaptive.isEmpty() && looks >= FULL_LOOKS) {
            begin();
        }
        loop.schedule(LOOK_NANOS, this::look);
    }
}
