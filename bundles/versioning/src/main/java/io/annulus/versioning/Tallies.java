package io.annulus.versioning;

import io.annulus.api.version.Dot;
import java.util.stream.IntStream;

/**
 * Counts of unsettled writes, stored as version vector entries so that they join like any other. Each coordinator has one, under a variant of its
 * origin. The sequence is 2^62, plus the sequence of its latest counted write shifted by 8 bits, plus 255 less the count. So a later write wins a
 * join, and for the same write the settled entry wins. Pure.
 */
final class Tallies {
    private static final long FLAG = 1L << 62;
    private static final long ORIGIN = 0x7461_6c6c_792d_6f66L;
    private static final int COUNT_BITS = 8;
    private static final long NONE = (1 << COUNT_BITS) - 1;

    private Tallies() {}

    /** No version has such a sequence. */
    static boolean isTally(long sequence) {
        return sequence >>> 62 == 1;
    }

    static boolean areIn(VersionVector vector) {
        for (int i = 0; i < vector.size(); i++) {
            if (isTally(vector.sequence(i))) {
                return true;
            }
        }
        return false;
    }

    static int unsettled(VersionVector vector) {
        return IntStream.range(0, vector.size())
                .map(i -> countOf(vector.sequence(i)))
                .sum();
    }

    static VersionVector counted(VersionVector vector, Dot fresh) {
        long origin = fresh.origin() ^ ORIGIN;
        return vector.with(origin, FLAG | fresh.sequence() << COUNT_BITS | NONE - countOf(vector.get(origin)) - 1);
    }

    static VersionVector settled(VersionVector vector) {
        VersionVector settled = vector;
        for (int i = 0; i < vector.size(); i++) {
            settled = settled.with(vector.origin(i), vector.sequence(i) + countOf(vector.sequence(i)));
        }
        return settled;
    }

    /** The entries whose count is not 0. */
    static VersionVector onlyUnsettled(VersionVector vector) {
        VersionVector kept = VersionVector.EMPTY;
        for (int i = 0; i < vector.size(); i++) {
            kept = countOf(vector.sequence(i)) == 0 ? kept : kept.with(vector.origin(i), vector.sequence(i));
        }
        return kept;
    }

    private static int countOf(long sequence) {
        return isTally(sequence) ? (int) (NONE - (sequence & NONE)) : 0;
    }
}
