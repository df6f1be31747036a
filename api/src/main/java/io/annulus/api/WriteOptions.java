package io.annulus.api;

import java.util.Objects;
import java.util.Optional;

/**
 * How a put or delete is done. Immutable.
 *
 * @param level how many replicas must acknowledge
 * @param acks W where the level is {@link Level#COUNT}, else 0
 * @param context what the client had seen, {@link Context#NONE} for a blind put
 * @param sloppy whether stand-ins may acknowledge, empty for the keyspace's
 * @param timeoutMillis deadline in milliseconds, 0 for the keyspace's
 * @param ttlMillis how long the value lives in milliseconds, 0 for ever; a put only
 * @param spread what is asked of the acknowledgements beyond their number
 * @param session what the client has seen
 * @param fallback how it is done when it is refused so
 * @param writeId name of the write, empty when it is tried once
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

    /** How many replicas must acknowledge. */
    public enum Level {
        /** The keyspace's own W. */
        KEYSPACE,
        /** A number that the options name. */
        COUNT,
        /** More than half of N, whatever N is. */
        QUORUM,
        /** All N. */
        ALL,
    }

    private static final long MAX_TTL_MILLIS = 100L * 366 * 24 * 3600 * 1000;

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

    /** The keyspace's own W, blind. */
    public static WriteOptions defaults() {
        return new WriteOptions(
                Level.KEYSPACE,
                0,
                Context.NONE,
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

    /** A write that replaces what the context covers. */
    public static WriteOptions replacing(Context context) {
        return defaults().withContext(context);
    }

    /**
     * A put or delete that replaces everything that a quorum holds, without fetching the values, so that only concurrent writes leave siblings. If
     * no quorum replies, it replaces what it could see; its receipt then claims no overlap and counts a fallback. It cannot have a write id. In
     * other keyspaces than causal ones every write overwrites, and this changes nothing.
     */
    public static WriteOptions overwriting() {
        return replacing(Context.CURRENT);
    }

    /** Whether these options are {@linkplain #overwriting overwriting}, so that their context is not that of a read. */
    public boolean isOverwriting() {
        return context.equals(Context.CURRENT);
    }

    /** The same with W named. */
    public WriteOptions withAcks(int replicas) {
        return new WriteOptions(
                Level.COUNT, replicas, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** The same at another level than {@link Level#COUNT}. */
    public WriteOptions withLevel(Level other) {
        return new WriteOptions(
                other, 0, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** The same, replacing what a context covers. */
    public WriteOptions withContext(Context seen) {
        return new WriteOptions(
                level, acks, seen, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, writeId);
    }

    /** The same; stand-ins may acknowledge, or may not. */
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

    /** The same with a deadline of its own, 1 to 600000 ms. */
    public WriteOptions withTimeoutMillis(int millis) {
        return new WriteOptions(level, acks, context, sloppy, millis, ttlMillis, spread, session, fallback, writeId);
    }

    /** The same with a time to live in milliseconds. */
    public WriteOptions withTtlMillis(long millis) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, millis, spread, session, fallback, writeId);
    }

    /**
     * The same; it is acknowledged once replicas in so many distinct racks hold it. Refused before any effect when there are fewer
     * racks that can be reached.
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
     * The same; it is acknowledged once so many replicas have it on a disk that a power cut does not empty. Refused before any effect
     * in a keyspace that does not sync its writes.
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

    /** The same; whoever sees the write sees what the session had seen of the key before, and the session has seen the write then. */
    public WriteOptions withSession(Session seen) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, ttlMillis, spread, Optional.of(seen), fallback, writeId);
    }

    /**
     * The same, and if that is refused before any effect, other demands on its acknowledgements; the receipt says so. A write whose
     * outcome is unknown is not tried again. All share the deadline, the context, the time to live and the session.
     *
     * @throws IllegalArgumentException when {@code other} names one of these
     */
    public WriteOptions orElse(WriteOptions other) {
        if (!other.context.isNone()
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

    /** What is done when this is refused, with the deadline, context, time to live and session of this. */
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
     * The same write under a name of its own ({@link Keyspace#newWriteId}): tried again with the same name, value and context, it has one
     * effect. An error tells of that try alone. Stand-ins do not acknowledge it.
     */
    public WriteOptions withWriteId(WriteId id) {
        return new WriteOptions(
                level, acks, context, sloppy, timeoutMillis, ttlMillis, spread, session, fallback, Optional.of(id));
    }
}
