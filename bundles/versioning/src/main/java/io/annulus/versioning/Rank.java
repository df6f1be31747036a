package io.annulus.versioning;

import io.annulus.api.version.Dot;

/**
 * The place of a version in the order of a key's overwrites. A version ranks by its own timestamp and dot, unless it has inherited the rank of
 * what it replaced, as in the carstamps of Gryff (Burke, Cheng and Lloyd, 2020).
 *
 * @param timestamp a hybrid timestamp, unsigned
 * @param tie orders the versions of one timestamp
 */
record Rank(long timestamp, long tie) implements Comparable<Rank> {

    static final Rank NONE = new Rank(0, 0);
    static final int BYTES = 2 * Long.BYTES;

    /** Odd, so that the dots of one origin never tie. Stored records depend on it. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    static Rank of(long timestamp, Dot dot) {
        return new Rank(timestamp, dot.origin() + dot.sequence() * SPREAD);
    }

    static Rank readFrom(byte[] bytes, int offset) {
        return new Rank(Bytes.getLong(bytes, offset), Bytes.getLong(bytes, offset + Long.BYTES));
    }

    /** Returns the offset after it. */
    int writeTo(byte[] bytes, int offset) {
        return DotTable.writePair(bytes, offset, timestamp, tie);
    }

    boolean isNone() {
        return timestamp == 0 && tie == 0;
    }

    boolean isBelow(Rank other) {
        return compareTo(other) < 0;
    }

    Rank max(Rank other) {
        return isBelow(other) ? other : this;
    }

    @Override
    public int compareTo(Rank other) {
        int byTimestamp = Long.compareUnsigned(timestamp, other.timestamp);
        return byTimestamp != 0 ? byTimestamp : Long.compareUnsigned(tie, other.tie);
    }
}
