package io.annulus.replication.consensus.cas;

import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.runtime.RandomSource;
import java.util.Optional;

/**
 * Issues this node's ballots. One counter serves all keys and follows every refusal, so the first ballot for a key is nearly always high
 * enough. A prepare has the first number of a block, and its winner may use the others for a {@linkplain Chains chain}. Owned by the event loop.
 */
final class Ballots {
    private static final long MOST_EPOCH = Long.MAX_VALUE >>> KeyBallot.COUNTER_BITS;

    /** The numbers of eight rounds. Longer blocks would save few prepares, and use up the counter sooner. */
    private static final int BLOCK = 8 * Proposer.WRITES_PER_ROUND;
    /** A proposer that has lost skips so many blocks for each loss, so that it overtakes one that keeps winning. */
    private static final int SKIPPED_BLOCKS = 4;

    private final RandomSource random;
    private final long proposer;
    private long highest;
    private long lastStamp;

    Ballots(RandomSource random) {
        this.random = random;
        this.proposer = random.nextLong();
    }

    /** The id under which keys list this incarnation's writes that have no write id. */
    long proposer() {
        return proposer;
    }

    /** A timestamp that tells one such write from all others, even after the clock was corrected. */
    long stamp(HybridClock clock) {
        lastStamp = Math.max(lastStamp + 1, clock.next());
        return lastStamp;
    }

    /** Notes a number that the next ballot must exceed. */
    void saw(long number) {
        highest = Math.max(highest, number);
    }

    /** The same for a number of another key, which counts only in its own epoch. */
    void sawIn(long epoch, long number) {
        if (number >>> KeyBallot.COUNTER_BITS == epoch) {
            saw(number);
        }
    }

    /**
     * The ballot of a prepare. Other keys get the same number until the caller reports it to {@link #saw}, so concurrent prepares use up one block.
     *
     * @param lowerVersions how many unused numbers it needs below its own
     * @return empty if it would not lie in the epoch, as while an owner has a newer ring than this node
     */
    Optional<KeyBallot> next(long epoch, int failures, int lowerVersions) {
        long blocks = 1L + (lowerVersions + BLOCK - 1) / BLOCK + (long) SKIPPED_BLOCKS * failures;
        long last = Math.max(highest, epoch << KeyBallot.COUNTER_BITS) / BLOCK;
        KeyBallot ballot = new KeyBallot((last + blocks) * BLOCK, random.nextLong());
        if (epoch > MOST_EPOCH || ballot.epoch() != epoch) {
            // Other keys must not wait for the newer ring.
            highest = 0;
            return Optional.empty();
        }
        return Optional.of(ballot);
    }

    /** The promise that a proposal carries for its chain. It is above the proposal's ballot, and below any other. */
    static KeyBallot promiseAfter(KeyBallot ballot) {
        return new KeyBallot(ballot.number() + 1, ballot.proposer());
    }

    /**
     * The ballot that continues a chain; empty at the end of its block.
     *
     * @param lowerVersions how many unused numbers it needs below its own
     */
    static Optional<KeyBallot> after(KeyBallot decided, int lowerVersions) {
        int lowerRounds = (lowerVersions + Proposer.WRITES_PER_ROUND - 1) / Proposer.WRITES_PER_ROUND;
        long number = decided.number() + Proposer.WRITES_PER_ROUND * (1L + lowerRounds);
        return number / BLOCK == decided.number() / BLOCK
                ? Optional.of(new KeyBallot(number, decided.proposer()))
                : Optional.empty();
    }
}
