package io.annulus.spi.region;

/**
 * The wall time up to which a ring may have purged the tombstones of a keyspace. Immutable.
 *
 * @param keyspace the name on the wire, which includes the generation
 */
public record PurgedTime(String keyspace, long millis) {
    /** The allowance for clock differences, as a part of the time that a tombstone is kept. */
    private static final int MARGIN_PARTS = 20;

    /** A time that covers a tombstone. It moves in steps, so that the rounds of all nodes cause few changes. */
    public static long covering(long tombstoneMillis, long keepMillis) {
        long step = allowanceMillis(keepMillis);
        return (tombstoneMillis / step + 2) * step;
    }

    /** How far a covering time is after its tombstone, at least. */
    public static long allowanceMillis(long keepMillis) {
        return Math.max(1, keepMillis / MARGIN_PARTS);
    }
}
