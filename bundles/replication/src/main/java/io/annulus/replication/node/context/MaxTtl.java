package io.annulus.replication.node.context;

import io.annulus.api.LimitExceededException;
import io.annulus.api.Receipt;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.DeadKeys;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The greatest TTL of a keyspace, and the times that follow from it. Every value expires within a {@linkplain #lifespanMillis lifespan} of its timestamp.
 * So once a record is that old, whatever it has replaced has expired too, and the record is no longer needed. Pure.
 *
 * @param millis 0 for no limit
 * @param outlivedMillis the timestamps up to this time had outlived a lower limit when that was raised, so their records may be gone; else 0
 * @param next the higher limit that other nodes may already use
 */
public record MaxTtl(long millis, long outlivedMillis, Optional<MaxTtl> next) {

    public static final MaxTtl NONE = new MaxTtl(0);

    private static final int PARTS = 8;
    private static final long LEAST_GRACE_MILLIS = 60_000;
    private static final long LEAST_STEP_MILLIS = 15_000;

    /** Each of two confirmed times may be off by ten tolerances. */
    private static final int SKEW_TOLERANCES = 20;

    /** For the round trips that confirm a time, and for a phase of consensus. */
    private static final long SKEW_MILLIS = 20_000;

    private static final int COUNTER_BITS = 16;

    public MaxTtl(long millis) {
        this(millis, 0, Optional.empty());
    }

    /** The limit that the values of other nodes keep to. */
    public MaxTtl highest() {
        return next.orElse(this);
    }

    public boolean isSet() {
        return millis != 0;
    }

    /** How much older than its write a timestamp may be, as that of a write id is. */
    private long graceMillis() {
        return Math.max(LEAST_GRACE_MILLIS, millis / PARTS);
    }

    public long lifespanMillis() {
        return millis + graceMillis();
    }

    /** The TTL of a write that sets none. */
    public long orShorter(long defaultTtlMillis) {
        return isSet() && (defaultTtlMillis == 0 || defaultTtlMillis > millis) ? millis : defaultTtlMillis;
    }

    /** Whether a value may exist with this timestamp and expiry, which is 0 for never. */
    public boolean allows(long timestamp, long expiryMillis) {
        return !isSet() || expiryMillis != 0 && expiryMillis <= HybridClock.millisOf(timestamp) + lifespanMillis();
    }

    /** Whether such a value may be written now. It must not be alive if the delete that replaced it may be gone. */
    public boolean admits(long timestamp, long expiryMillis, long nowMillis) {
        return allows(timestamp, expiryMillis)
                && (outlivedMillis == 0
                        || expiryMillis <= nowMillis
                        || HybridClock.millisOf(timestamp) > outlivedAtRaise(nowMillis));
    }

    /** A raise while all clocks were ahead must not stop new writes once they are corrected. */
    private long outlivedAtRaise(long nowMillis) {
        return Math.min(outlivedMillis, nowMillis - LEAST_GRACE_MILLIS);
    }

    /** Whether a timestamp is recent enough for every expiry that {@link #refusal} lets pass. */
    public boolean isRecent(long timestamp, long nowMillis) {
        return HybridClock.millisOf(timestamp) >= nowMillis - graceMillis() / 2;
    }

    /** All values up to this timestamp have expired, and their records may be gone; 0 if there is no such timestamp. */
    public long outlivedTimestamp(long nowMillis) {
        return isSet()
                ? Math.max(0, Math.max(outlivedAtRaise(nowMillis), nowMillis - lifespanMillis())) << COUNTER_BITS
                : 0;
    }

    /** The age from which a record may be dead. */
    public long deadAfterMillis(long toleranceMillis) {
        return lifespanMillis() + SKEW_MILLIS + SKEW_TOLERANCES * toleranceMillis;
    }

    /** See {@link DeadKeys#cutoffMillis}. */
    public long cutoffMillis(long nowMillis, long toleranceMillis) {
        long step = Math.max(LEAST_STEP_MILLIS, millis / PARTS);
        long latest = nowMillis - deadAfterMillis(toleranceMillis);
        return Math.max(DeadKeys.NO_CUTOFF, latest / step * step);
    }

    /** An instant comes from the caller's clock, so it may be half of the grace later than a TTL. */
    public boolean allowsInstant(long expiryMillis, long nowMillis) {
        return !isSet() || expiryMillis != 0 && expiryMillis <= nowMillis + millis + graceMillis() / 2;
    }

    /** Refuses a value that would live too long. */
    public Optional<LimitExceededException> refusal(String keyspace, Lifetime lifetime, long nowMillis) {
        if (!isSet()) {
            return Optional.empty();
        }
        long expiryMillis = lifetime.expiryMillis(OptionalLong.empty(), () -> nowMillis);
        boolean isLong = lifetime.ttlMillis() > millis;
        if (!isLong && allowsInstant(expiryMillis, nowMillis)) {
            return Optional.empty();
        }
        String asked = isLong ? "has a TTL of " + lifetime.ttlMillis() + " ms" : describe(expiryMillis);
        return Optional.of(new LimitExceededException(
                "The value " + asked + ", but keyspace '" + keyspace + "' has maxTtlMillis = " + millis
                        + ". The write was not applied. Use a TTL within that limit, or another keyspace.",
                Receipt.none(0)));
    }

    /** An expiry as the predicate of a sentence. */
    public static String describe(long expiryMillis) {
        return expiryMillis == 0 ? "never expires" : "expires at " + Instant.ofEpochMilli(expiryMillis);
    }
}
