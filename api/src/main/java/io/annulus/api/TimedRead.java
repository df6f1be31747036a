package io.annulus.api;

import io.annulus.api.version.Dot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of {@link Keyspace#getTimed}: what a read found, and when it expires.
 *
 * @param result what {@link Keyspace#get} returns
 * @param expiries the expiry of each sibling that has one, by its {@link Sibling#dot}
 * @param remaining the time that was left until {@link #expiry} by the cluster's time, at least 1 ms; empty if there is no expiry
 */
public record TimedRead(ReadResult result, Map<Dot, Instant> expiries, Optional<Duration> remaining) {

    public TimedRead {
        Objects.requireNonNull(result, "result");
        expiries = Map.copyOf(expiries);
        Objects.requireNonNull(remaining, "remaining");
    }

    /** When the key's last sibling expires. Empty if the key has no value, or one that never expires. */
    public Optional<Instant> expiry() {
        return remaining.flatMap(any -> expiries.values().stream().max(Comparator.naturalOrder()));
    }
}
