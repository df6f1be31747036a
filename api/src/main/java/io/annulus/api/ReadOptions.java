package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The consistency level and other options of a read. Immutable.
 *
 * @param level how many replicas must reply
 * @param replicas R if the level is {@link Level#COUNT}, otherwise 0
 * @param staleMillis the maximum age of the result if the level is {@link Level#BOUNDED}, otherwise 0; negative for a bound in
 *     {@linkplain #versionsBehind versions}
 * @param timeoutMillis the timeout, or 0 for the keyspace's default
 * @param session the session whose guarantees apply
 * @param fallback the options to try if these fail
 */
public record ReadOptions(
        Level level,
        int replicas,
        int staleMillis,
        int timeoutMillis,
        Optional<Session> session,
        Optional<ReadOptions> fallback) {

    /** The maximum age that a bounded read may allow: one day. */
    public static final int MOST_STALE_MILLIS = 86_400_000;

    /** The greatest number of versions that a read may be behind. */
    public static final int MOST_VERSIONS_BEHIND = 250;

    /** The consistency level: how many replicas must reply. */
    public enum Level {
        /** The keyspace's default R. */
        KEYSPACE,
        /** The number in {@link ReadOptions#replicas()}. */
        COUNT,
        /** More than half of N. */
        QUORUM,
        /** All N. */
        ALL,
        /** More than half of N, with blocking read repair: a majority of the owners stores the result before it is returned. */
        ATOMIC,
        /** Enough replicas to overlap the keyspace's W, or none if this node has a recent enough result. */
        BOUNDED,
    }

    public ReadOptions {
        Objects.requireNonNull(level, "level");
        Objects.requireNonNull(session, "session");
        Objects.requireNonNull(fallback, "fallback");
        if (level == Level.COUNT && (replicas < 1 || replicas > KeyspaceSettings.MAX_COPIES)) {
            throw new IllegalArgumentException("R = " + replicas + " is out of range (1 to "
                    + KeyspaceSettings.MAX_COPIES + "). Request 1 to N replicas.");
        }
        if (level != Level.COUNT && replicas != 0) {
            throw new IllegalArgumentException(
                    "R = " + replicas + " conflicts with level " + level + ". Specify only one of them.");
        }
        boolean isAge = staleMillis >= 1 && staleMillis <= MOST_STALE_MILLIS;
        boolean isVersions =
                staleMillis >= Integer.MIN_VALUE + 1 && staleMillis <= Integer.MIN_VALUE + MOST_VERSIONS_BEHIND;
        if (level == Level.BOUNDED ? !isAge && !isVersions : staleMillis != 0) {
            throw new IllegalArgumentException("A maximum age of " + staleMillis + " ms is invalid for level " + level
                    + ". Level BOUNDED requires 1 to " + MOST_STALE_MILLIS + " ms; other levels require 0.");
        }
        if (timeoutMillis < 0 || timeoutMillis > 600_000) {
            throw new IllegalArgumentException("Timeout of " + timeoutMillis + " ms is out of range (0 to 600000).");
        }
    }

    /**
     * The keyspace's R. If that is a majority, as it is by default, the read also finds the writes that stand-ins hold after an outage, and never
     * returns an older value than such a read before it. It fails in a range in doubt, where acknowledged writes may be missing.
     */
    public static ReadOptions defaults() {
        return at(Level.KEYSPACE, 0);
    }

    /** One replica. */
    public static ReadOptions one() {
        return of(1);
    }

    /** More than half of N. It is cheaper than {@link #defaults}, because it asks no stand-in and does not wait for its read repair. */
    public static ReadOptions quorum() {
        return at(Level.QUORUM, 0);
    }

    /** All N. */
    public static ReadOptions all() {
        return at(Level.ALL, 0);
    }

    /** R replicas. */
    public static ReadOptions of(int replicas) {
        return at(Level.COUNT, replicas);
    }

    /** A quorum with blocking read repair, so that no later atomic read returns an older result. */
    public static ReadOptions atomic() {
        return at(Level.ATOMIC, 0);
    }

    /**
     * Bounded staleness: the result includes every {@link Guarantee#OVERLAP} write that was acknowledged more than the given time ago. If
     * this node has the result of a bounded read of the key within that time, it asks no replica.
     *
     * @param staleMillis 1 to {@link #MOST_STALE_MILLIS}
     */
    public static ReadOptions bounded(int staleMillis) {
        return new ReadOptions(Level.BOUNDED, 0, staleMillis, 0, Optional.empty(), Optional.empty());
    }

    /**
     * Bounded staleness: the result misses at most the given number of successive acknowledged writes of the key. It asks one replica if
     * the keyspace's {@code maxVersionsBehind} is set and no greater, and otherwise enough replicas to miss none.
     *
     * @param versions 0 to {@link #MOST_VERSIONS_BEHIND}
     */
    public static ReadOptions versionsBehind(int versions) {
        if (versions < 0 || versions > MOST_VERSIONS_BEHIND) {
            throw new IllegalArgumentException(
                    "A bound of " + versions + " versions is out of range (0 to " + MOST_VERSIONS_BEHIND + ").");
        }
        return versions == 0 ? quorum() : bounded(Integer.MIN_VALUE + versions);
    }

    /** The bound of {@link #bounded} or {@link #versionsBehind}. Prefer it to {@link #staleMillis}, which encodes both. */
    public Staleness staleness() {
        if (staleMillis == 0) {
            return Staleness.NONE;
        }
        return staleMillis > 0 ? new Staleness.Age(staleMillis) : new Staleness.Versions(maxVersionsBehind());
    }

    /** The bound of {@link #versionsBehind}, or 0 if these options have none. */
    public int maxVersionsBehind() {
        return staleMillis < 0 ? staleMillis - Integer.MIN_VALUE : 0;
    }

    /** Returns a copy with a timeout of 1 to 600000 ms. */
    public ReadOptions withTimeoutMillis(int millis) {
        return new ReadOptions(level, replicas, staleMillis, millis, session, fallback);
    }

    /** Returns a copy that reads in a session. The result is no older than what the session has seen, and the session records it. */
    public ReadOptions withSession(Session seen) {
        return new ReadOptions(level, replicas, staleMillis, timeoutMillis, Optional.of(seen), fallback);
    }

    /**
     * Returns a copy that falls back to another level if it fails; the receipt counts the fallbacks. All levels share the session and the
     * timeout, of which each but the last gets an equal part.
     *
     * @throws IllegalArgumentException if {@code other} has a timeout or a session
     */
    public ReadOptions orElse(ReadOptions other) {
        if (other.timeoutMillis != 0 || other.session.isPresent()) {
            throw new IllegalArgumentException(
                    "A fallback inherits its timeout and session. Set them on the primary options.");
        }
        ReadOptions last = fallback.map(next -> next.orElse(other)).orElse(other);
        return new ReadOptions(level, replicas, staleMillis, timeoutMillis, session, Optional.of(last));
    }

    /** The fallback, with the timeout and session of these options. */
    public Optional<ReadOptions> next() {
        return fallback.map(next ->
                new ReadOptions(next.level, next.replicas, next.staleMillis, timeoutMillis, session, next.fallback));
    }

    private static ReadOptions at(Level level, int replicas) {
        return new ReadOptions(level, replicas, 0, 0, Optional.empty(), Optional.empty());
    }
}
