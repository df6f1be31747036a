package io.annulus.replication.lease;

import io.annulus.api.ring.Ring;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.LeaseKeys;
import java.util.Optional;

/**
 * What consensus does for the keys of leases. Pure.
 *
 * <p>A token is 2^62 plus the timestamp of the acquiring write, and the timestamps of such a key only rise. So tokens rise whatever the clocks do while
 * the key has its record, and follow the clock when it has none. Before a ring uses {@link ClockTokens}, a token is the write's version, because an older node may grant
 * the next one. Versions stay below 2^62 for the first 524,288 epochs.
 */
public final class Claims {
    private static final long CLOCK_TOKENS = 1L << 62;

    private Claims() {}

    /** Whether a key may hold a lease. */
    public static boolean isLeaseKey(byte[] key) {
        return LeaseKeys.isReserved(key) || LeaseKeys.isShared(key);
    }

    /** A write to the key of a lease, with a timestamp above that of the value before, and with its token if it is an acquisition. */
    public static KeyValue stamped(KeyValue written, KeyValue before, Ring ring, String keyspace) {

        long reserved = Math.max(
                PurgedTokens.floor(ring.agreed()),
                TokenReserve.before(ring.agreed(), TokenReserve.lastBreak(ring, keyspace)));
        Optional<Claim> acquired = claimOf(written).filter(Claim::isNew);
        long floor = Math.max(
                reserved, acquired.map(claim -> claim.token() - Claim.NEW).orElse(0L));
        long timestamp = Math.max(written.timestamp(), Math.max(before.timestamp(), floor) + 1);
        boolean usesClock = ClockTokens.areUsedBy(ring);
        Optional<byte[]> value = acquired.map(
                        claim -> claim.withToken(usesClock ? CLOCK_TOKENS + timestamp : written.version())
                                .encode())
                .or(written::value);
        return new KeyValue(value, written.version(), timestamp, written.expiryMillis(), written.recent());
    }

    /** Whether a value is the claim of another acquisition than the one that is stored, if any is. */
    public static boolean isNewHolder(KeyValue proposed, KeyValue stored) {
        Optional<Long> id = claimOf(proposed).map(Claim::id);
        return id.isPresent() && !id.equals(claimOf(stored).map(Claim::id));
    }

    /** Whether a write would bring back a lease that was moved to this key and released there. A key that was never written has version 1 at most. */
    public static boolean isLateCopy(Optional<byte[]> written, KeyValue before) {
        return before.value().isEmpty()
                && before.version() > 1
                && written.flatMap(Claim::decode)
                        .filter(claim -> !claim.isNew())
                        .isPresent();
    }

    /** Whether a proposal grants a token that is a version although the ring has left those behind, as an earlier release would. */
    public static boolean grantsLowToken(AcceptorState proposal, Ring ring) {
        return grantsVersionAsToken(proposal) && ClockTokens.areUsedBy(ring);
    }

    static boolean grantsVersionAsToken(AcceptorState proposal) {
        return claimOf(proposal.value())
                .map(claim -> claim.storedAs(proposal.value().version()).token())
                .filter(token -> token >= proposal.accepted().number()
                        && token <= proposal.value().version())
                .isPresent();
    }

    /** Negative for a token that is a version. */
    static long timestampOf(long token) {
        return Math.max(0, token) - CLOCK_TOKENS;
    }

    static Optional<Claim> claimOf(KeyValue value) {
        return value.value().flatMap(Claim::decode);
    }
}
