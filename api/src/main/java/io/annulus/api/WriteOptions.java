package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The consistency level and other options of a put or delete. Immutable.
 *
 * @param level how many replicas must acknowledge
 * @param acks W if the level is {@link Level#COUNT}, otherwise 0
 * @param context the versions to replace; by default, whatever the key holds
 * @param sloppy whether to allow a sloppy quorum; empty for the keyspace's default
 * @param timeoutMillis the timeout, or 0 for the keyspace's default
 * @param ttlMillis the time to live of a put's value; with 0 it expires only if the keyspace has {@code defaultTtlMillis} or {@code maxTtlMillis}
 * @param spread requirements on the acknowledgements in addition to W
 * @param session the session whose guarantees apply
 * @param fallback the options to try if these are refused
 * @param writeId the id that makes retries idempotent, if any
 */
public record WriteOptions(
        Level level,
        int acks,
        Context context,
        Optional<Boolean> sloppy,
        int timeoutMillis,
        long ttlMillis,
        Spread spread,
        Optional<Session> session,
        Optional<WriteOptions> fallback,
        Optional<WriteId> writeId) {

    /** The consistency level: how many replicas must acknowledge. */
    public enum Level {
        /** The keyspace's default W. */
        KEYSPACE,
        /** The number in {@link WriteOptions#acks()}. */
        COUNT,
        /** More than half of N, whatever N is. */
        QUORUM,
        /** All N. */
        ALL,
    }

    /** The longest TTL: 100 years. */
    public static final long MAX_TTL_MILLIS = 100L * 366 * 24 * 3600 * 1000;

    public WriteOptions {
        Objects.requireNonNull(level, "level");
        Objects.requireNonNull(context, "context");
        Objects.requireNonNull(sloppy, "sloppy");
        Objects.requireNonNull(spread, "spread");
        Objects.requireNonNull(session, "session");
        Objects.requireNonNull(fallback, "fallback");
        Objects.requireNonNull(writeId, "writeId");
        if (level == Level.COUNT && (acks < 1 || acks > KeyspaceSettings.MAX_COPIES)) {
            throw new IllegalArgumentException("W = " + acks + " is out of range (1 to " + KeyspaceSettings.MAX_COPIES
                    + "). Request 1 to N acknowledgements.");
        }
        if (level != Level.COUNT && acks != 0) {
            throw new IllegalArgumentException(
                    "W = " + acks + " conflicts with level " + level + ". Specify only one of them.");
        }
        if (timeoutMillis < 0 || timeoutMillis > 600_000) {
            throw new IllegalArgumentException("Timeout of " + timeoutMillis + " ms is out of range (0 to 600000).");
        }
        if (ttlMillis < 0 || ttlMillis > MAX_TTL_MILLIS) {
            throw new IllegalArgumentException(
                    "TTL of " + ttlMillis + " ms is out of range. Use at most 100 years, or 0 for no expiry.");
        }
        if (writeId.isPresent() && sloppy.orElse(false)) {
            throw new IllegalArgumentException("Write id " + writeId.get()
                    + " cannot be combined with a sloppy quorum, because a write on a stand-in cannot be"
                    + " fenced. Specify only one of them.");
        }
    }

    /** The keyspace's default W. The write overwrites, except that a put in a keyspace with a merge function adds its value. */
    public static WriteOptions defaults() {
        return new WriteOptions(
                Level.KEYSPACE,
                0,
                Context.DEFAULT,
                Optional.empty(),
                0,
                0,
                Spread.ANY,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** W acknowledgements. */
    public static WriteOptions acks(int replicas) {
        return defaults().withAcks(replicas);
    }

    /** Acknowledgements of more than half of N. */
    public static WriteOptions quorum() {
        return defaults().withLevel(Level.QUORUM);
    }

    /** Acknowledgements of all N. */
    public static WriteOptions all() {
        return defaults().withLevel(Level.ALL);
    }

    /** A write that replaces only what the context covers. Concurrent values stay beside it as siblings. */
    public static WriteOptions replacing(Context context) {
        return defaults().withContext(context);
    }

    /** A put or delete that overwrites in a keyspace with a merge function too. Elsewhere it equals {@link #defaults}. */
    public static WriteOptions overwriting() {
        return replacing(Context.CURRENT);
    }

    /** Whether these options replace whatever the key holds, because they were given no context. */
    public boolean isOverwriting() {
        return context.isOverwriting();
    }

    /** Whether these options name versions to replace, and therefore belong to one key. */
    public boolean namesVersions() {
        return !isOverwriting() && !context.isNone();
    }

    /** Returns a copy with the given W. */
    public WriteOptions withAcks(int replicas) {
        return new WriteOptions(
                Level.COUNT, replicas, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** Returns a copy with another level, which must not be {@link Level#COUNT}. */
    public WriteOptions withLevel(Level other) {
        return new WriteOptions(
                other, 0, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** Returns a copy that replaces the versions that a context covers. */
    public WriteOptions withContext(Context seen) {
        return new WriteOptions(
                level, acks, seen, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** Returns a copy that allows or forbids a sloppy quorum, in which stand-ins acknowledge for owners that are down. */
    public WriteOptions withSloppy(boolean allowed) {
        return new WriteOptions(
                level,
                acks,
                context,
                Optional.of(allowed),
                timeoutMillis,
                ttlMillis,
                spread,
                session,
                fallback,
                writeId);
    }

    /** Returns a copy with a timeout of 1 to 600000 ms. */
    public WriteOptions withTimeoutMillis(int millis) {
        return new WriteOptions(level, acks, context, sloppy, millis, ttlMillis, spread, session, fallback, writeId);
    }

    /** Returns a copy with a time to live (TTL). */
    public WriteOptions withTtlMillis(long millis) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, millis, spread, session, fallback, writeId);
    }

    /**
     * Returns a copy that needs acknowledgements from this many distinct racks. If fewer are reachable, the write is refused and not
     * applied.
     */
    public WriteOptions withDomains(int racks) {
        return new WriteOptions(
                level,
                acks,
                context,
                sloppy,
                timeoutMillis,
                ttlMillis,
                new Spread(racks, spread.synced()),
                session,
                fallback,
                writeId);
    }

    /**
     * Returns a copy that needs this many replicas to sync the write to disk, so that it survives a power loss. In an unsynced keyspace,
     * the write is refused and not applied.
     */
    public WriteOptions withSyncedAcks(int replicas) {
        return new WriteOptions(
                level,
                acks,
                context,
                sloppy,
                timeoutMillis,
                ttlMillis,
                new Spread(spread.domains(), replicas),
                session,
                fallback,
                writeId);
    }

    /**
     * Returns a copy that writes in a session. A reader that sees the write also sees what the session had seen of the key, and the session
     * records the write.
     */
    public WriteOptions withSession(Session seen) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, ttlMillis, spread, Optional.of(seen), fallback, writeId);
    }

    /**
     * Returns a copy that falls back to other requirements if the write is refused and not applied; the receipt counts the fallbacks. A
     * write with an unknown outcome is not retried. All attempts share the timeout, context, TTL and session.
     *
     * @throws IllegalArgumentException if {@code other} sets one of these
     */
    public WriteOptions orElse(WriteOptions other) {
        if (!other.context.isNone() && !other.context.equals(Context.DEFAULT)
                || other.timeoutMillis != 0
                || other.ttlMillis != 0
                || other.session.isPresent()
                || other.writeId.isPresent()) {
            throw new IllegalArgumentException(
                    "A fallback inherits its timeout, context, TTL and session." + " Set them on the primary options.");
        }
        WriteOptions last = fallback.map(next -> next.orElse(other)).orElse(other);
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, ttlMillis, spread, session, Optional.of(last), writeId);
    }

    /** The fallback, with the timeout, context, TTL and session of these options. */
    public Optional<WriteOptions> next() {
        return fallback.map(next -> new WriteOptions(
                next.level,
                next.acks,
                context,
                writeId.isPresent() ? Optional.of(false) : next.sloppy,
                timeoutMillis,
                ttlMillis,
                next.spread,
                session,
                next.fallback,
                writeId));
    }

    /**
     * Returns a copy with a {@linkplain Keyspace#newWriteId write id}. Retries with the same id, value and context take effect once. An
     * error describes only its own attempt. Such a write never uses a sloppy quorum. Without a context it overwrites only what is older
     * than the id, so a late retry replaces nothing newer.
     */
    public WriteOptions withWriteId(WriteId id) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, Optional.of(id));
    }
}
