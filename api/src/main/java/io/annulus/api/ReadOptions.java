package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/**
 * How a read is done. Immutable.
 *
 * @param level how many replicas must answer
 * @param replicas R where the level is {@link Level#COUNT}, else 0
 * @param staleMillis how old the answer may be where the level is {@link Level#BOUNDED}, else 0; negative for a bound in {@linkplain #versionsBehind versions}
 * @param timeoutMillis deadline in milliseconds, 0 for the keyspace's
 * @param session what the client must be shown at least
 * @param fallback how it is done when it fails so
 */
public record ReadOptions(
        Level level,
        int replicas,
        int staleMillis,
        int timeoutMillis,
        Optional<Session> session,
        Optional<ReadOptions> fallback) {

    /** The greatest age that a read may ask for: a day. */
    public static final int MOST_STALE_MILLIS = 86_400_000;

    /** The greatest number of versions that a read may be behind. */
    public static final int MOST_VERSIONS_BEHIND = 250;

    /** How many replicas must answer. */
    public enum Level {
        /** The keyspace's own R. */
        KEYSPACE,
        /** A number that the options name. */
        COUNT,
        /** More than half of N. */
        QUORUM,
        /** All N. */
        ALL,
        /** More than half of N, and a majority of the owners holds what was found before it is returned. */
        ATOMIC,
        /** As many as it takes to meet the keyspace's W; or none, where this node has asked them not long ago. */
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

    /** The keyspace's own R. */
    public static ReadOptions defaults() {
        return at(Level.KEYSPACE, 0);
    }

    /** One replica. */
    public static ReadOptions one() {
        return of(1);
    }

    /** More than half of N. */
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

    /** A quorum, and no later atomic read sees less than this one returned. */
    public static ReadOptions atomic() {
        return at(Level.ATOMIC, 0);
    }

    /**
     * An answer that misses no write that was acknowledged to meet reads ({@link Guarantee#OVERLAP}) more than so long ago. What this
     * node has read of the key so since is returned without asking anybody.
     *
     * @param staleMillis 1 to {@link #MOST_STALE_MILLIS}
     */
    public static ReadOptions bounded(int staleMillis) {
        return new ReadOptions(Level.BOUNDED, 0, staleMillis, 0, Optional.empty(), Optional.empty());
    }

    /**
     * An answer that misses at most so many successive acknowledged writes of the key. It asks one replica if the keyspace's
     * {@code maxVersionsBehind} is set and no greater, and otherwise enough replicas to miss none.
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

    /** The same with a deadline of its own, 1 to 600000 ms. */
    public ReadOptions withTimeoutMillis(int millis) {
        return new ReadOptions(level, replicas, staleMillis, millis, session, fallback);
    }

    /** The same; the answer shows no less than the session has seen, and the session has seen it then. */
    public ReadOptions withSession(Session seen) {
        return new ReadOptions(level, replicas, staleMillis, timeoutMillis, Optional.of(seen), fallback);
    }

    /**
     * The same, and if that fails, another level; the receipt says so. All share the deadline, of which each but the last gets an
     * equal part, and the session.
     *
     * @throws IllegalArgumentException when {@code other} names a deadline or a session
     */
    public ReadOptions orElse(ReadOptions other) {
        if (other.timeoutMillis != 0 || other.session.isPresent()) {
            throw new IllegalArgumentException(
                    "A fallback inherits its timeout and session. Set them on the primary options.");
        }
        ReadOptions last = fallback.map(next -> next.orElse(other)).orElse(other);
        return new ReadOptions(level, replicas, staleMillis, timeoutMillis, session, Optional.of(last));
    }

    /** What is done when this fails, with the deadline and session of this. */
    public Optional<ReadOptions> next() {
        return fallback.map(next ->
                new ReadOptions(next.level, next.replicas, next.staleMillis, timeoutMillis, session, next.fallback));
    }

    private static ReadOptions at(Level level, int replicas) {
        return new ReadOptions(level, replicas, 0, 0, Optional.empty(), Optional.empty());
    }
}
