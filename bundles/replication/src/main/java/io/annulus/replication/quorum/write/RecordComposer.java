package io.annulus.replication.quorum.write;

import io.annulus.api.AnnulusException;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.api.version.Dot;
import io.annulus.crdt.DeltaBudget;
import io.annulus.replication.node.client.Discards;
import io.annulus.replication.node.context.Contention;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.replica.fence.Fence;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.DotSupply;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.RecordFormat.Overwritten;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioned;
import io.annulus.support.peer.RingView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Gives a write its dot and timestamp and encodes its record. Owned by the event loop.
 *
 * <p>A record composed on top of the latest one claims to cover everything that its origin has written to the key. The
 * origin therefore changes whenever this node may have lost earlier writes: with each period of ownership and each generation, and in a
 * range in doubt. A write with a write id uses the id as its dot and is joined as a delta, so a retry changes nothing.
 *
 * <p>The composing methods throw an {@link AnnulusException} if the write is refused; it has then had no effect.
 */
public final class RecordComposer {

    /**
     * An encoded write.
     *
     * @param stamp its dot and timestamp
     * @param record the bytes that are sent and stored
     *
     * @param siblings number of current values in the record
     * @param context causal context of the record
     * @param isLate whether it has lost to a later overwrite already
     * @param removed the values that were passed over, and that it replaces
     */
    record Composed(Stamp stamp, byte[] record, int siblings, byte[] context, boolean isLate, List<Versioned> removed) {
        Composed with(byte[] other) {
            return new Composed(stamp, other, siblings, context, isLate, removed);
        }
    }

    /** Spreads an epoch over the bits of an origin; epoch 0 leaves it unchanged. */
    private static final long OWNER_SINCE = 0xbf58476d1ce4e5b9L;

    /** The same for the epoch of a generation. An import or another region can bring back what a truncation has removed. */
    private static final long GENERATION = 0xa0761d6478bd642fL;

    /** Derives the origin of deltas, of which no record ever claims a whole prefix. */
    private static final long DELTA_ORIGIN = 0x9e3779b97f4a7c15L;

    /** Derives the origin for ranges in doubt. */
    private static final long DOUBT_ORIGIN = 0x94d049bb133111ebL;

    /**
     * The largest record with several siblings that a put may create. Three owners can each reach it at once, and their
     * join still fits into one message and one commit log entry.
     */
    public static final int MAX_SIBLING_RECORD_BYTES = KeyspaceSettings.MAX_VALUE_BYTES;

    private final NodeContext node;
    private final RecordFormat versioning;
    private final DotSupply dots;
    private final Retention retention;
    private final OwnershipPeriods periods;
    private final WriteAges ages;
    private final Discards discards;
    private final StandInRun standInRun = new StandInRun();

    public RecordComposer(
            NodeContext node, RecordFormat versioning, DotSupply dots, Retention retention, Discards discards) {
        this.discards = discards;
        this.node = node;
        this.versioning = versioning;
        this.dots = dots;
        this.retention = retention;
        this.periods = new OwnershipPeriods(node.self());
        this.ages = new WriteAges(node, versioning, retention);
    }

    /** Follows a change of the ring. */
    public void onRing(RingState state) {
        periods.onRing(RingView.usable(state));
    }

    /**
     * The dot from which a write is composed: its write id, or else a fresh one. Compose the write before this turn of the
     * event loop ends, because the origin may be abandoned later.
     *
     * @return empty while the next block of dots is being reserved
     */
    Optional<Dot> nextDot(PutCommand command) {
        if (command.isDelta()) {
            // After a gap the dot cannot extend a vector entry, which would claim that whoever has it has all earlier
            // ones.
            return dots.next().flatMap(skipped -> dots.next());
        }
        return command.writeId().isPresent()
                ? command.writeId().map(id -> new Dot(id.origin(), id.sequence()))
                : dots.next();
    }

    /** Composes a last-write-wins register, which needs no read. */
    Composed register(KeyspaceState keyspace, PutCommand command, Dot dot) {
        return compose(
                keyspace,
                command,
                dot,
                Optional.empty(),
                stamp -> written(versioning.register(stamp, command.value()), stamp));
    }

    /** Composes a causal write without knowing the key's record, as a stand-in or with a corrupt local copy. */
    Composed delta(Put put, Dot dot) {
        PutCommand command = put.command();
        Function<Stamp, Overwritten> encoder = command.intent() == WriteIntent.PLAIN
                ? stamp -> overwriteUnread(put, stamp)
                : stamp -> written(versioning.delta(command.seen(), stamp, command.value()), stamp);
        return compose(put.keyspace(), command, derived(command, dot, DELTA_ORIGIN), Optional.empty(), encoder);
    }

    private Overwritten overwriteUnread(Put put, Stamp fresh) {
        if (put.command().writeId().isPresent()) {
            return versioning.overwriteNamed(put.known(), fresh, put.command().value());
        }
        long above = put.known()
                .map(record -> versioning.head(record).timestamp() + 1)
                .orElse(0L);
        Stamp stamp = standInRun.next(new Stamp(fresh.dot(), Math.max(above, fresh.timestamp()), fresh.expiryMillis()));
        byte[] own = versioning.overwriteOwn(stamp, put.command().value());
        return written(
                put.known()
                        .map(record -> versioning.join(
                                own,
                                versioning.named(
                                        versioning.contextOf(record),
                                        stamp,
                                        put.command().value())))
                        .orElse(own),
                stamp);
    }

    /** Composes a causal write on top of an owner's latest record. */
    Composed onTop(
            KeyspaceState keyspace,
            PutCommand command,
            Dot dot,
            Optional<byte[]> latest,
            Placement placement,
            boolean inDoubt) {
        long originBits = ownerBits(keyspace, command.token(), placement) ^ (inDoubt ? DOUBT_ORIGIN : 0);
        if (command.isDelta()) {
            Stamp stamp = stamp(keyspace, command, derived(command, dot, originBits));
            Composed delta = DeltaWrites.compose(versioning, keyspace, command, stamp, latest);
            return delta.with(ages.ofValue(delta.record(), stamp));
        }
        return compose(
                keyspace,
                command,
                derived(command, dot, originBits),
                latest,
                stamp -> encodeOnTop(command, latest, stamp));
    }

    private Overwritten encodeOnTop(PutCommand command, Optional<byte[]> latest, Stamp stamp) {
        boolean isNamed = command.writeId().isPresent();
        if (isNamed && latest.isPresent() && Fence.isAround(versioning, latest.get(), stamp.dot())) {
            throw new IllegalArgumentException(
                    "The write with id " + command.writeId().orElseThrow()
                            + " was resolved as not applied and can no longer be applied. Use a new write id.");
        }
        if (command.intent() == WriteIntent.PLAIN) {
            return isNamed
                    ? versioning.overwriteNamed(latest, stamp, command.value())
                    : versioning.overwrite(latest, stamp, command.value());
        }
        if (command.intent().isUpdate()) {
            return written(
                    versioning.successor(latest, command.seen(), stamp, command.value(), ages.unpurgedTimestamp()),
                    stamp);
        }
        byte[] record = isNamed
                ? join(latest, Optional.of(versioning.named(command.seen(), stamp, command.value())))
                        .orElseThrow()
                : versioning.update(latest, replaced(command, latest), stamp, command.value());
        return new Overwritten(
                record,
                stamp,
                false,
                latest.filter(versioning::hasPassedOver)
                        .map(before -> passedOverOnlyIn(before, record))
                        .orElse(List.of()));
    }

    private List<Versioned> passedOverOnlyIn(byte[] before, byte[] after) {
        List<Dot> kept =
                versioning.view(after).siblings().stream().map(Versioned::dot).toList();
        return versioning.view(before).passedOver().stream()
                .filter(value -> !kept.contains(value.dot()))
                .toList();
    }

    private static Overwritten written(byte[] record, Stamp stamp) {
        return new Overwritten(record, stamp, false, List.of());
    }

    /** Reports the values that were passed over, and that a write has or may have removed. */
    void reportRemoved(Put put, Composed composed) {
        discards.tellRemoved(
                put.keyspace().name(),
                put.command().key(),
                composed.removed(),
                node.time().millis());
    }

    /** Whether {@link #reportRemoved} needs the values. */
    boolean hasListeners() {
        return discards.hasListeners();
    }

    private long ownerBits(KeyspaceState keyspace, Token token, Placement placement) {
        long period = periods.numberOf(keyspace.settings(), token, placement.replicas());
        return period * OWNER_SINCE ^ keyspace.generation().epoch() * GENERATION;
    }

    /** Call this before versions that nothing has replaced are taken out of the table. Later writes must not claim to cover them. */
    public void beforeRemoving(KeyspaceState keyspace, Entry entry) {
        if (keyspace.settings().mode() == KeyspaceMode.CAUSAL && mayHaveCurrentOrigin(keyspace, entry)) {
            abandonOrigin();
        }
    }

    private boolean mayHaveCurrentOrigin(KeyspaceState keyspace, Entry entry) {
        Optional<Placement> placement = node.ring().placeAgain(keyspace, entry.token());
        Optional<Dot> dot = dots.next();
        if (placement.isEmpty() || dot.isEmpty()) {
            return true;
        }
        long own = dot.get().origin() ^ ownerBits(keyspace, entry.token(), placement.get());
        return LongStream.of(own, own ^ DOUBT_ORIGIN)
                .anyMatch(origin -> versioning.hasSeen(entry.record(), new Dot(origin, 1))
                        || versioning.looseDots(entry.record(), origin) > 0);
    }

    private byte[] replaced(PutCommand command, Optional<byte[]> latest) {
        return command.intent() == WriteIntent.OVERWRITE && latest.isPresent()
                ? versioning.joinContexts(command.seen(), versioning.contextOf(latest.get()))
                : command.seen();
    }

    RecordFormat versioning() {
        return versioning;
    }

    /** The dot under which the next write is counted; empty while the next block of dots is being reserved. */
    Optional<Dot> nextTallyDot() {
        return dots.next();
    }

    /** Whether a record and the command's context together cover what the client's session has seen. */
    boolean coversSession(Optional<byte[]> record, PutCommand command) {
        return versioning.covers(record, command.seen(), command.floor());
    }

    Optional<byte[]> join(Optional<byte[]> one, Optional<byte[]> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        return Optional.of(versioning.join(one.get(), other.get()));
    }

    /** Whether the command has a write id whose write may have been deleted and purged. */
    boolean hasExpiredId(KeyspaceState keyspace, PutCommand command) {
        return command.writeId()
                .filter(id -> retention.isExpired(id, node.time().estimateMillis())
                        || id.timestamp() != 0 && outlivesMaxTtl(keyspace, command, id.timestamp()))
                .isPresent();
    }

    private boolean outlivesMaxTtl(KeyspaceState keyspace, PutCommand command, long timestamp) {
        MaxTtl maxTtl = keyspace.rules().maxTtl();
        return maxTtl.isSet()
                && command.value().isPresent()
                && !maxTtl.admits(timestamp, command.expiryMillis(), node.time().estimateMillis());
    }

    /** Switches to a new origin, because a version of the current one may exist only on other nodes. */
    void abandonOrigin() {
        dots.abandonOrigin();
    }

    private Composed compose(
            KeyspaceState keyspace,
            PutCommand command,
            Dot dot,
            Optional<byte[]> latest,
            Function<Stamp, Overwritten> encoder) {
        boolean isCausal = keyspace.settings().mode() == KeyspaceMode.CAUSAL;
        Stamp stamp = stamp(keyspace, command, dot);
        if (outlivesMaxTtl(keyspace, command, stamp.timestamp())) {
            throw new UnavailableException(
                    "The value " + MaxTtl.describe(command.expiryMillis()) + ", which by the clock of " + node.self()
                            + " exceeds maxTtlMillis of keyspace '" + keyspace.name()
                            + "'. The write was not applied. Synchronize the nodes' clocks.",
                    Acks.nobodyAsked(command.acks()));
        }
        Overwritten written;
        try {
            written = encoder.apply(stamp);
        } catch (IllegalArgumentException | CorruptRecordException e) {
            throw Failures.notApplied(e, Acks.nobodyAsked(command.acks()));
        }
        byte[] record = written.record();
        if (command.value().isPresent()) {
            record = ages.ofValue(record, written.stamp());
        }
        if (command.value().isEmpty() || command.expiryMillis() != 0) {
            record = ages.ofTombstone(record, isCausal);
        }
        RecordFormat.Head head = versioning.head(record);
        if (isFull(keyspace, head, record) && head.siblings() > siblingsOf(latest)) {
            // Expired values can stay in a record for a long time and must not count toward the limit.
            record = versioning.withoutExpired(record, node.time().dropMillis());
            head = versioning.head(record);
            if (isFull(keyspace, head, record)) {
                throw tooMany(keyspace, command, head.siblings(), record.length);
            }
        }
        return new Composed(
                written.stamp(), record, head.current(), head.context(), written.isLate(), written.removed());
    }

    /** The dot under a derived origin. A write id is used unchanged. */
    private static Dot derived(PutCommand command, Dot dot, long originBits) {
        return command.writeId().isPresent() ? dot : new Dot(dot.origin() ^ originBits, dot.sequence());
    }

    private Stamp stamp(KeyspaceState keyspace, PutCommand command, Dot dot) {
        if (command.writeId().isPresent()) {
            WriteId id = command.writeId().get();
            node.clock().observe(id.timestamp());
            long timestamp = id.timestamp() == 0 ? timestamp(keyspace, command) : id.timestamp();
            return new Stamp(dot, timestamp, command.expiryMillis());
        }
        return new Stamp(dot, timestamp(keyspace, command), command.expiryMillis());
    }

    /** Later than the session's floor, even if that came from a clock too far ahead for this node's to follow. */
    private long timestamp(KeyspaceState keyspace, PutCommand command) {
        long own = node.clock().next();
        long next = keyspace.settings().mode() == KeyspaceMode.CAUSAL ? ages.causalTimestamp(own) : own;
        long seen = command.floor().timestamp();
        return Long.compareUnsigned(next, seen) > 0 ? next : seen + 1;
    }

    private int siblingsOf(Optional<byte[]> latest) {
        return latest.map(record -> versioning.head(record).siblings()).orElse(0);
    }

    private boolean isFull(KeyspaceState keyspace, RecordFormat.Head head, byte[] record) {
        int siblings = head.siblings();
        int most = keyspace.settings().maxSiblings();
        return siblings > most
                        && siblings
                                > most
                                        + DeltaBudget.deltasAmong(versioning.view(record).siblings().stream()
                                                .map(Versioned::value)
                                                .toList())
                || siblings > 1 && record.length > MAX_SIBLING_RECORD_BYTES;
    }

    private static LimitExceededException tooMany(KeyspaceState keyspace, PutCommand command, int siblings, int bytes) {
        return new LimitExceededException(
                "The key has " + (siblings - 1) + Contention.SIBLING_LIMIT + bytes
                        + " bytes. Keyspace '" + keyspace.name() + "' allows "
                        + keyspace.settings().maxSiblings() + " siblings with a total of " + MAX_SIBLING_RECORD_BYTES
                        + " bytes. The write was not applied."
                        + " Read the key, merge the siblings, and put the merged value with the"
                        + " context of the read.",
                Acks.nobodyAsked(command.acks()));
    }
}
