package io.annulus.transport.aeron;

/** One of Aeron's streams, as {@link Flows} schedules it. Loop only. */
abstract sealed class Flow permits Inflow, Outflow {

    /** Whether the next cycle runs it. */
    boolean isReady;

    /** Whether it is in the list of timers. */
    boolean isWatched;

    boolean isSparse;

    /** A closed stream must not run, because Aeron unmaps its files. */
    boolean isClosed;

    /** Sends what is due, and returns the amount of work. */
    abstract int run(long nowNanos);

    /** Whether it must run at {@link #dueNanos} even if nothing arrives. */
    abstract boolean hasTimer();

    abstract long dueNanos();
}
