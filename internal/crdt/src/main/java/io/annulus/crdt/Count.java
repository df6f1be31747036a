package io.annulus.crdt;

/**
 * A count that can be reset: what was counted, less what of it a reset had seen. Two resets of the same increments take them away
 * once.
 */
final class Count {

    final Tallies counted = new Tallies();
    final Tallies reset = new Tallies();

    void join(Count other) {
        counted.join(other.counted);
        reset.join(other.reset);
    }

    /** Takes away all that is counted. */
    void reset() {
        reset.join(counted);
    }

    long sum() {
        return counted.sum() - reset.sum();
    }

    /** Whether there is an increment that no reset has seen. */
    boolean isLive() {
        return !counted.holdsAsMuchAs(reset);
    }
}
