package io.annulus.api;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** When the values that are written through {@link Keyspace#withExpiry} expire. Immutable. */
public final class Expiry {

    private static final Instant FIRST = Instant.ofEpochMilli(1);
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");
    private static final Expiry KEEP = new Expiry(true, Optional.empty());
    private static final Expiry NEVER = new Expiry(false, Optional.empty());

    private final boolean isKept;
    private final Optional<Instant> instant;

    private Expiry(boolean isKept, Optional<Instant> instant) {
        this.isKept = isKept;
        this.instant = instant;
    }

    /**
     * The value gets the {@linkplain TimedRead#expiry expiry of the key}, which may be none. The write's TTL, or else the keyspace's default,
     * applies only if the key has no value.
     *
     * <p>In a linearizable keyspace that is atomic. Elsewhere an update keeps the expiry that it read, and a put first reads it from a majority
     * of the owners, or from the keyspace's R if that is more. If that read fails, the put is not applied.
     */
    public static Expiry keep() {
        return KEEP;
    }

    /** The value does not expire, even if the keyspace has a default TTL. */
    public static Expiry never() {
        return NEVER;
    }

    /**
     * The value expires when the cluster's time reaches an instant, rounded down to milliseconds. If that has passed, the write only removes what it replaces.
     *
     * @throws IllegalArgumentException unless it is after the start of 1970 and before the year 10000
     */
    public static Expiry at(Instant instant) {
        if (Objects.requireNonNull(instant, "instant").isBefore(FIRST) || instant.isAfter(LAST)) {
            throw new IllegalArgumentException(
                    "Expiry " + instant + " is out of range. Use an instant from " + FIRST + " to " + LAST + ".");
        }
        return new Expiry(false, Optional.of(Instant.ofEpochMilli(instant.toEpochMilli())));
    }

    /** The instant of {@link #at}; otherwise empty. */
    public Optional<Instant> instant() {
        return instant;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Expiry that && isKept == that.isKept && instant.equals(that.instant);
    }

    @Override
    public int hashCode() {
        return Objects.hash(isKept, instant);
    }

    @Override
    public String toString() {
        return instant.map(Instant::toString).orElse(isKept ? "keep" : "never");
    }
}
