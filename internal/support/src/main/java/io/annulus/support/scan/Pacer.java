package io.annulus.support.scan;

import io.annulus.spi.loop.Budget;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.TimeSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Gives the slices of one background job their turns, within the job's rate limit and the node's {@link Budget}. A slice charges what it expects
 * before its turn ends, and corrects that later. The limit is a token bucket, which by default saves unused bytes only for a moment. A job may also
 * have a duty cycle: a {@link Rest} after each slice. Owned by the event loop.
 */
public final class Pacer {
    /** How long a job rests after a slice, given how long the slice took. */
    @FunctionalInterface
    public interface Rest {
        Rest NONE = fixed(0);

        long nanosAfter(long workedNanos);

        static Rest fixed(long nanos) {
            return worked -> nanos;
        }

        /** At least as long as the work, which leaves half of the time to requests, and long enough that slices begin a period apart. */
        static Rest half(long periodNanos) {
            return worked -> Math.max(worked, periodNanos - worked);
        }

        /** A multiple of the work, up to a bound. */
        static Rest times(int factor, long mostNanos) {
            return worked -> Math.min(mostNanos, factor * worked);
        }
    }

    private static final double NANOS = 1e9;
    private static final long SAVED_NANOS = 50_000_000;

    private final EventLoop loop;
    private final TimeSource time;
    private final Budget budget;
    private final Budget.Job job;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private Cancellable timer = () -> {};
    private long bytesPerSecond;
    private long savedNanos = SAVED_NANOS;
    private boolean paused;
    private boolean isUrgent;
    private boolean closed;

    /** When the first in the queue has rested enough for the budget. Later spending must not put that off, or it could starve. */
    private OptionalLong restedNanos = OptionalLong.empty();

    /** When all that was charged is paid for. */
    private long paidNanos;

    /** A pacer without a rate limit of its own. */
    public Pacer(EventLoop loop, TimeSource time, Budget.Job job) {
        this(loop, time, job, Long.MAX_VALUE, false);
    }

    public Pacer(EventLoop loop, TimeSource time, Budget.Job job, long bytesPerSecond, boolean paused) {
        this.budget = loop.background();
        this.job = job;
        this.loop = loop;
        this.time = time;
        this.bytesPerSecond = bytesPerSecond;
        this.paused = paused;
        this.paidNanos = time.nanos();
    }

    /** Sizes the bucket for the bytes of so much time, and fills it. */
    public void allowBurst(long nanos) {
        savedNanos = nanos;
        paidNanos = time.nanos() - nanos;
    }

    /** Changes the pace; a debt of bytes stays the same debt. */
    public void set(long newBytesPerSecond, boolean isPaused) {
        long now = time.nanos();
        double factor = (double) bytesPerSecond / newBytesPerSecond;
        paidNanos = now + (long) (Math.max(0, paidNanos - now) * factor);
        bytesPerSecond = newBytesPerSecond;
        paused = isPaused;
        timer.cancel();
        serve();
    }

    /** Sets whether the job has a deadline. It then still counts toward the budget, but only its rate limit holds it back. */
    public void setUrgent(boolean urgent) {
        isUrgent = urgent;
    }

    public long bytesPerSecond() {
        return bytesPerSecond;
    }

    /** Runs a task when its turn has come, at once if that is now. */
    public void await(Runnable turn) {
        if (closed) {
            return;
        }
        waiting.add(turn);
        if (waiting.size() == 1) {
            serve();
        }
    }

    /** The same for a request that would time out: it runs after a time at the latest. */
    public void await(Runnable turn, long mostNanos) {
        await(turn);
        if (waiting.peekLast() == turn) {
            loop.schedule(mostNanos, () -> {
                if (waiting.remove(turn)) {
                    turn.run();
                }
            });
        }
    }

    /** Runs a task after the rest for a slice that began at some time, but never in this turn of the loop. It does not wait for the budget. */
    public Cancellable rest(long beganNanos, Rest rest, Runnable next) {
        return loop.schedule(rest.nanosAfter(Math.max(0, time.nanos() - beganNanos)), next);
    }

    /** Counts bytes toward the budget and the rate limit. Negative bytes are given back. */
    public void charge(long bytes) {
        spend(bytes);
        chargeLimit(bytes);
    }

    /** Counts bytes only toward the rate limit, because another job reports them to the budget. */
    public void chargeLimit(long bytes) {
        paidNanos = Math.max(paidNanos, time.nanos() - savedNanos) + (long) (bytes * NANOS / bytesPerSecond);
        if (bytes < 0 && !waiting.isEmpty()) {
            timer.cancel();
            timer = loop.schedule(debtNanos(), this::serve);
        }
    }

    /** The time until the rate limit allows another slice. */
    public long debtNanos() {
        return Math.max(0, paidNanos - time.nanos());
    }

    /** Counts work that the rate limit does not cover, such as local reads. */
    public void spend(long bytes) {
        budget.spend(job, bytes);
    }

    /** The size of the next slice, if the job would like so many bytes. */
    public int sliceBytes(int wanted) {
        return isUrgent ? wanted : budget.sliceBytes(wanted);
    }

    /** Nobody gets a turn any more. */
    public void close() {
        closed = true;
        timer.cancel();
        waiting.clear();
    }

    long now() {
        return time.nanos();
    }

    private void serve() {
        while (!paused && !waiting.isEmpty()) {
            long now = time.nanos();
            long rest = isUrgent ? 0 : budget.restNanos(job);
            rest = Math.min(rest, restedNanos.orElse(now + rest) - now);
            restedNanos = OptionalLong.of(now + rest);
            long wait = Math.max(paidNanos - now, rest);
            if (wait > 0) {
                timer.cancel();
                timer = loop.schedule(wait, this::serve);
                return;
            }
            restedNanos = OptionalLong.empty();
            waiting.remove().run();
        }
    }
}
