package io.annulus.crdt;

import io.annulus.api.ring.Token;
import io.annulus.crdt.Tallies.Tally;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/**
 * Joins the counts of one key that an earlier release has <em>folded</em>. Pure.
 *
 * <p>That release gave each writer of a node a <em>twin</em> with the negated increments, and added their sum to a writer with a fixed
 * id. Later it removed the pairs. The fixed writers and the twins together are a count's <em>remainder</em>: the sum of the removed
 * writers. Each ring numbered its folds from 1, so a plain join of two rings' counts keeps the twins of both and the sum of one. This
 * join restores the remainder. Twins stay in the state, because a node of that release may still remove them with their writers.
 */
record OldFolds(Token key) {
    /** The bits in which a twin's id differs from its writer's. */
    static final long TWIN = 0xa0761d6478bd642fL;

    /** The writer that holds the sum of the folded ones. */
    static final long SUM = 0x7265746972656421L;

    /** The writer that holds the part of that sum which was already reset. */
    static final long RESET_SUM = SUM + 1;

    /** A writer could be folded if these bits of its id were a hash of its other bits and the key. */
    private static final long CHECK_MASK = (1 << 14) - 1;

    /** An id for a node's writer, which the earlier release does not fold, whether it runs in this ring or another. */
    long newId(long random) {
        return random == withCheck(random) ? random ^ 1 : random;
    }

    /** Whether the earlier release folds a writer. */
    boolean isFoldable(long writer) {
        return withCheck(writer) == writer && withCheck(writer ^ TWIN) != (writer ^ TWIN);
    }

    long withCheck(long id) {
        long high = id & ~CHECK_MASK;
        byte[] hashed = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(high)
                .putLong(key.low())
                .array();
        return high | Token.of(hashed).low() & CHECK_MASK;
    }

    /** As {@link Count#join}. The result is exact unless writers were removed from one count after the two had parted. */
    void join(Count target, Count other) {
        if (!isFolded(target.counted) || !isFolded(other.counted)) {
            target.join(other);
            return;
        }
        // Within a ring, states are at most one step apart, and so have the same folds or the same remainder.
        boolean areAlike = haveSameFolds(target.counted, other.counted);
        boolean areForeign = !areAlike && remainder(target.counted) != remainder(other.counted);
        boolean mayBeSecondStep = areAlike
                && twins(target.counted).count() != twins(other.counted).count();
        long countedError = join(target.counted, other.counted, areForeign);
        if (mayBeSecondStep && countedError == 0) {
            target.reset.join(other.reset);
            return;
        }
        long resetError = join(target.reset, other.reset, areForeign);
        if (countedError == 0 && resetError == 0) {
            return;
        }
        boolean isLive = target.isLive();
        // The corrections win against both folds, and a later reset takes over the one that is counted.
        long number = Math.max(target.counted.last(SUM), target.reset.last(SUM));
        if (resetError != 0) {
            correct(target.reset, number + 1, resetError);
        }
        correct(target.counted, number + 2, countedError);
        if (!isLive) {
            target.reset();
        }
    }

    /** Whether a count has been folded, or has writers that another state may have lost by a fold. */
    boolean mayConflict(Count count) {
        return isFolded(count.counted)
                || count.counted.writers.keySet().stream().anyMatch(this::isFoldable);
    }

    /** Whether the join of two counts is known to be exact. */
    boolean joinExactly(Count one, Count other) {
        return joinExactly(one.counted, other.counted) && joinExactly(one.reset, other.reset);
    }

    private boolean joinExactly(Tallies mine, Tallies theirs) {
        return remainder(mine) == remainder(theirs)
                || isUntouchedBy(mine, theirs)
                || isUntouchedBy(theirs, mine)
                || haveSameFolds(mine, theirs);
    }

    private static boolean haveSameFolds(Tallies one, Tallies other) {
        return LongStream.of(SUM, RESET_SUM)
                .allMatch(id -> one.last(id) == other.last(id) && one.sumOf(id) == other.sumOf(id));
    }

    /** @return by how much the remainder of the plain join is too small */
    private long join(Tallies target, Tallies other, boolean areForeign) {
        long mine = remainder(target);
        long theirs = remainder(other);
        boolean isKnown = mine == theirs
                || areForeign && hasTwins(target) && isUntouchedBy(target, other)
                || areForeign && hasTwins(other) && isUntouchedBy(other, target)
                || contradict(target, other, SUM)
                || contradict(target, other, RESET_SUM);
        target.join(other);
        return isKnown ? larger(mine, theirs) - remainder(target) : 0;
    }

    /** Whether tallies have lost no writer, and have none that the others may have lost. */
    private boolean isUntouchedBy(Tallies tallies, Tallies others) {
        return remainder(tallies) == 0
                && tallies.writers.keySet().stream().filter(this::isFoldable).allMatch(others.writers::containsKey);
    }

    /** Removed writers that two rings have in common cannot be told from the others, so only one remainder counts. */
    private static long larger(long one, long other) {
        int order = Long.compareUnsigned(Math.abs(one), Math.abs(other));
        return order == 0 ? Math.max(one, other) : order > 0 ? one : other;
    }

    private long remainder(Tallies tallies) {
        return LongStream.concat(LongStream.of(SUM, RESET_SUM), twins(tallies))
                .map(tallies::sumOf)
                .sum();
    }

    private boolean hasTwins(Tallies tallies) {
        return twins(tallies).findAny().isPresent();
    }

    private LongStream twins(Tallies tallies) {
        return tallies.writers.keySet().stream()
                .mapToLong(Long::longValue)
                .filter(id -> tallies.writers.containsKey(id ^ TWIN) && isFoldable(id ^ TWIN));
    }

    /** Folds leave no gaps, so a writer with one is an application's. */
    private boolean isFolded(Tallies tallies) {
        return (tallies.writers.containsKey(SUM) || tallies.writers.containsKey(RESET_SUM) || hasTwins(tallies))
                && tallies.gapped(SUM) + tallies.gapped(RESET_SUM) == 0;
    }

    private static boolean contradict(Tallies one, Tallies other, long writer) {
        Tally mine = one.writers.get(writer);
        Tally theirs = other.writers.get(writer);
        return mine != null && theirs != null && mine.upTo == theirs.upTo && mine.sum != theirs.sum;
    }

    private static void correct(Tallies tallies, long number, long error) {
        Tally corrected = new Tally();
        corrected.upTo = number;
        corrected.sum = tallies.sumOf(SUM) + error;
        tallies.writers.put(SUM, corrected);
    }
}
