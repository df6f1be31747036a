package io.annulus.support.peer;

/** Bounds what another node measures for a duration, if each monotonic clock runs up to a tenth fast or slow. A slewed clock comes near that. */
public final class ClockRates {
    private ClockRates() {}

    /** A quarter more, rounded up. It does not overflow. */
    public static long atMost(long millis) {
        return millis > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : millis + (millis + 3) / 4;
    }

    /** A fifth less, rounded down. */
    public static long atLeast(long millis) {
        return millis + Math.floorDiv(-millis, 5);
    }
}
