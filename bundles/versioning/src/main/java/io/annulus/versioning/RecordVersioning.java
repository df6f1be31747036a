package io.annulus.versioning;

import io.annulus.api.version.Dot;
import io.annulus.internal.session.Floor;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.RecordKind;
import io.annulus.spi.version.RecordView;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioned;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Records of dotted version vector sets and of last-write-wins registers. Stateless; any thread. */
public final class RecordVersioning implements RecordFormat {

    private static final byte[] NOTHING = new byte[0];

    @Override
    public byte[] join(byte[] left, byte[] right) {
        return RecordJoins.join(left, right);
    }

    @Override
    public void verify(byte[] record) {
        switch (RecordCodec.kindOf(record)) {
            case CAUSAL -> RecordCodec.decodeCausal(record);
            case LAST_WRITE_WINS -> RecordCodec.checkRegister(record);
        }
        TimeBounds.of(record);
    }

    /** {@inheritDoc} Of last-write-wins records the timestamp; causal records have none. */
    @Override
    public long rank(byte[] record) {
        return RecordCodec.isRegister(record) ? RecordCodec.timestampOfRegister(record) ^ Long.MIN_VALUE : NO_RANK;
    }

    @Override
    public boolean isTombstone(byte[] record) {
        return RecordCodec.isTombstone(record);
    }

    @Override
    public long expiryMillis(byte[] record) {
        if (!RecordCodec.holdsExpiries(record)) {
            return NO_EXPIRY;
        }
        long first = NO_EXPIRY;
        for (int value = 0; value < RecordCodec.values(record); value++) {
            long expiry = RecordCodec.expiryOf(record, value);
            first = expiry == 0 ? first : Math.min(first, expiry);
        }
        return first;
    }

    /**
     * {@inheritDoc}
     *
     * <p>The context's vector entry of the stamp's origin is raised to the stamp's sequence, since {@code local} names every
     * earlier version of that origin; that keeps contexts at one entry an owner. The caller must therefore take the dot
     * after it has read {@code local}, and write one key of one origin after the other.
     *
     * @throws IllegalStateException when {@code local} has seen the stamp's dot or a later one of its origin
     */
    @Override
    public byte[] update(Optional<byte[]> local, byte[] context, Stamp stamp, Optional<byte[]> value) {
        Seen seen = CausalWrites.before(stamp.dot(), context);
        CausalRecord before = openCausal(local);
        Rank rank = CausalWrites.rankOf(stamp, seen, before);
        return changed(local.orElse(NOTHING), CausalWrites.onTop(before, seen, stamp, rank, value));
    }

    @Override
    public byte[] successor(
            Optional<byte[]> local, byte[] basis, Stamp stamp, Optional<byte[]> value, long leastTimestamp) {
        Seen seen = CausalWrites.before(stamp.dot(), basis);
        Rank rank = seen.top().isNone() ? new Rank(leastTimestamp, 1) : seen.top();
        return changed(local.orElse(NOTHING), CausalWrites.onTop(openCausal(local), seen, stamp, rank, value));
    }

    @Override
    public Overwritten overwrite(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value) {
        CausalRecord before = openCausal(seen);
        Stamp raised = CausalWrites.above(before, stamp);
        Seen all = CausalWrites.overwriting(before.context(), raised);
        byte[] record = changed(seen.orElse(NOTHING), CausalWrites.onTop(before, all, raised, all.top(), value));
        return new Overwritten(record, raised, false, CausalWrites.passedOver(before));
    }

    @Override
    public Overwritten overwriteNamed(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value) {
        CausalRecord before = openCausal(seen);
        Seen all = CausalWrites.overwriting(before.context(), stamp);
        boolean isRepeated = before.context().contains(stamp.dot());
        boolean replaces = !isRepeated && before.top().isBelow(all.top());
        CausalRecord after = before.join(
                CausalWrites.delta(replaces ? all : all.with(CausalContext.EMPTY), stamp, all.top(), value));
        return new Overwritten(
                changed(seen.orElse(NOTHING), after),
                stamp,
                !isRepeated && all.top().isBelow(before.overwrite()),
                replaces ? CausalWrites.passedOver(before) : List.of());
    }

    @Override
    public byte[] overwriteOwn(Stamp stamp, Optional<byte[]> value) {
        Seen own = CausalWrites.overwriting(
                CausalContext.EMPTY.raised(stamp.dot().origin(), stamp.dot().sequence()), stamp);
        return RecordCodec.encode(CausalWrites.delta(own, stamp, own.top(), value));
    }

    @Override
    public byte[] basisOf(byte[] record) {
        return ContextCodec.encode(Seen.basisOf(openCausal(record)));
    }

    @Override
    public boolean overrules(byte[] record, byte[] basis) {
        return ContextCodec.decode(basis).top().isBelow(openCausal(record).overwrite());
    }

    @Override
    public boolean isRanked(byte[] record) {
        return RecordCodec.isRanked(record);
    }

    @Override
    public boolean isRankedContext(byte[] context) {
        return !ContextCodec.decode(context).top().isNone();
    }

    @Override
    public boolean hasPassedOver(byte[] record) {
        return isRanked(record) && RecordCodec.decodeCausal(record).current() < RecordCodec.values(record);
    }

    @Override
    public byte[] withoutPassedOver(byte[] record, long timestamp) {
        return changed(record, CausalWrites.withoutPassedOver(openCausal(record), timestamp));
    }

    @Override
    public byte[] delta(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return deltaOf(CausalWrites.before(stamp.dot(), context), stamp, value);
    }

    @Override
    public byte[] named(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return deltaOf(ContextCodec.decode(context), stamp, value);
    }

    private static byte[] deltaOf(Seen seen, Stamp stamp, Optional<byte[]> value) {
        return RecordCodec.encode(
                CausalWrites.delta(seen, stamp, CausalWrites.rankOf(stamp, seen, CausalRecord.EMPTY), value));
    }

    @Override
    public byte[] witness(List<Dot> dots, long timestamp) {
        CausalContext seen = CausalContext.EMPTY;
        for (Dot dot : dots) {
            seen = seen.with(dot);
        }
        return RecordCodec.encode(new CausalRecord(timestamp, seen, List.of(), Rank.NONE));
    }

    @Override
    public boolean hasSeen(byte[] record, Dot dot) {
        return switch (RecordCodec.kindOf(record)) {
            case CAUSAL -> RecordCodec.decodeCausal(record).context().contains(dot);
            case LAST_WRITE_WINS ->
                RecordCodec.decodeRegister(record).cell().dot().equals(dot);
        };
    }

    @Override
    public byte[] register(Stamp stamp, Optional<byte[]> value) {
        return RecordCodec.encode(new Register(Cell.of(stamp, value.orElse(NOTHING)), value.isEmpty()));
    }

    @Override
    public List<byte[]> split(byte[] record, int maxBytes) {
        if (record.length <= maxBytes || RecordCodec.kindOf(record) != RecordKind.CAUSAL) {
            return List.of(record);
        }
        return RecordSplit.of(RecordCodec.decodeCausal(record), maxBytes).stream()
                .map(part -> changed(record, part))
                .toList();
    }

    @Override
    public RecordView view(byte[] record) {
        return switch (RecordCodec.kindOf(record)) {
            case CAUSAL -> viewCausal(RecordCodec.decodeCausal(record));
            case LAST_WRITE_WINS -> viewRegister(RecordCodec.decodeRegister(record));
        };
    }

    @Override
    public Head head(byte[] record) {
        if (!RecordCodec.isCausal(record)) {
            int values = RecordCodec.values(record);
            return new Head(RecordCodec.timestampOfRegister(record), values, values, NOTHING);
        }
        CausalRecord opened = RecordCodec.decodeCausal(record);
        return new Head(
                opened.timestamp(), opened.siblings().size(), opened.current(), ContextCodec.encode(Seen.of(opened)));
    }

    @Override
    public long fingerprint(byte[] record) {
        return Bytes.fingerprint(record);
    }

    @Override
    public byte[] withoutExpired(byte[] record, long nowMillis) {
        return switch (RecordCodec.kindOf(record)) {
            case CAUSAL -> {
                CausalRecord opened = RecordCodec.decodeCausal(record);
                List<Cell> alive = opened.siblings().stream()
                        .filter(cell -> !cell.isExpired(nowMillis))
                        .toList();
                yield alive.size() == opened.siblings().size() ? record : changed(record, opened.with(alive));
            }
            case LAST_WRITE_WINS -> {
                if (RecordCodec.isAcceptorState(record)) {
                    yield AcceptorCodec.withoutExpired(record, nowMillis);
                }
                Register opened = RecordCodec.decodeRegister(record);
                yield opened.tombstone() || !opened.cell().isExpired(nowMillis)
                        ? record
                        : TimeBounds.of(record)
                                .addTo(RecordCodec.encode(
                                        new Register(opened.cell().withoutValue(), true)));
            }
        };
    }

    /** {@inheritDoc} Time bounds do not count, because one owner seals a tombstone, and a linked region may get records without them. */
    @Override
    public long digest(byte[] record) {
        return Bytes.digest(withoutBounds(record));
    }

    @Override
    public byte[] withEarliest(byte[] record, Dot value, long millis) {
        return withBounds(record, TimeBounds.ofValue(value, millis));
    }

    @Override
    public long earliestMillis(byte[] record, Versioned value) {
        return TimeBounds.of(record).earliest().getOrDefault(value.dot(), HybridClock.millisOf(value.timestamp()));
    }

    @Override
    public byte[] unsealed(byte[] record) {
        return withBounds(record, TimeBounds.ofSeal(TimeBounds.Seal.MISSING));
    }

    @Override
    public byte[] sealed(byte[] tombstone, long nowMillis) {
        long millis = Math.max(nowMillis, TimeBounds.of(tombstone).seal().millis() + 1);
        return withBounds(tombstone, TimeBounds.ofSeal(new TimeBounds.Seal(millis, digest(tombstone))));
    }

    @Override
    public OptionalLong latestMillis(byte[] tombstone) {
        TimeBounds.Seal seal = TimeBounds.of(tombstone).seal();
        return seal.equals(TimeBounds.Seal.NONE) || seal.digest() == digest(tombstone)
                ? OptionalLong.of(Math.max(
                        seal.millis(), HybridClock.millisOf(head(tombstone).timestamp())))
                : OptionalLong.empty();
    }

    @Override
    public byte[] withoutBounds(byte[] record) {
        return TimeBounds.areIn(record) && Bytes.isSealed(record) ? TimeBounds.removeFrom(record) : record;
    }

    private static byte[] withBounds(byte[] record, TimeBounds more) {
        RecordCodec.kindOf(record);
        return TimeBounds.of(record).join(more).addTo(TimeBounds.removeFrom(record));
    }

    /** Encodes the next state of a record, with the time bounds that still apply. */
    private static byte[] changed(byte[] record, CausalRecord next) {
        return TimeBounds.of(record).addTo(RecordCodec.encode(next));
    }

    /** {@inheritDoc} Of a causal record, the whole context that clients get. */
    @Override
    public Floor floor(byte[] record) {
        return switch (RecordCodec.kindOf(record)) {
            case CAUSAL -> {
                CausalContext seen =
                        ContextMarks.visible(RecordCodec.decodeCausal(record).context());
                yield new Floor(0, seen.cloud(), seen.prefixes());
            }
            case LAST_WRITE_WINS -> {
                Cell cell = RecordCodec.decodeRegister(record).cell();
                yield new Floor(cell.timestamp(), List.of(cell.dot()));
            }
        };
    }

    @Override
    public boolean covers(Optional<byte[]> record, byte[] context, Floor floor) {
        if (floor.isNone()) {
            return true;
        }
        if (floor.timestamp() != 0) {
            return record.map(RecordCodec::decodeRegister)
                    .filter(register -> register.isAsLateAs(floor))
                    .isPresent();
        }
        CausalContext held =
                openCausal(record).context().join(ContextCodec.decode(context).dots());
        return floor.dots().stream().allMatch(held::contains)
                && floor.prefixes().stream().allMatch(held.vector()::covers);
    }

    @Override
    public byte[] joinContexts(byte[] left, byte[] right) {
        return ContextCodec.encode(ContextCodec.decode(left).join(ContextCodec.decode(right)));
    }

    @Override
    public void verifyContext(byte[] context) {
        ContextCodec.decode(context);
    }

    @Override
    public int contextSize(byte[] record) {
        return RecordCodec.contextSize(record);
    }

    @Override
    public int retirable(byte[] record) {
        return ContextMarks.retirable(openCausal(record)).size();
    }

    @Override
    public long markedMillis(byte[] record) {
        return RecordCodec.kindOf(record) != RecordKind.CAUSAL
                ? 0
                : ContextMarks.millis(openCausal(record).context());
    }

    @Override
    public boolean hasCoveringMarks(byte[] record) {
        return ContextMarks.areCovering(openCausal(record).context());
    }

    @Override
    public byte[] marked(byte[] record, long nowMillis) {
        CausalRecord opened = openCausal(record);
        return changed(record, opened.with(ContextMarks.marked(opened, nowMillis)));
    }

    @Override
    public byte[] retired(byte[] record) {
        CausalRecord opened = openCausal(record);
        return changed(
                record,
                opened.with(ContextMarks.visible(opened.context())
                        .join(CausalContext.of(
                                Tallies.onlyUnsettled(opened.context().vector()), List.of()))));
    }

    @Override
    public byte[] without(byte[] record, Collection<Dot> siblings) {
        return changed(record, RecordCodec.decodeCausal(record).without(siblings));
    }

    @Override
    public byte[] undated(byte[] record) {
        return markedMillis(record) == 0 ? record : withVector(record, ContextMarks::undated);
    }

    @Override
    public int looseDots(byte[] record, long origin) {
        return (int) openCausal(record).context().cloud().stream()
                .filter(dot -> dot.origin() == origin)
                .count();
    }

    @Override
    public byte[] vectorOf(byte[] context) {
        Seen seen = ContextCodec.decode(context);
        return ContextCodec.encode(seen.with(CausalContext.of(seen.dots().vector(), List.of())));
    }

    @Override
    public byte[] outline(byte[] record) {
        if (RecordCodec.kindOf(record) == RecordKind.CAUSAL) {
            CausalRecord opened = RecordCodec.decodeCausal(record);
            return RecordCodec.encode(opened.with(
                    opened.siblings().stream().map(Cell::withoutValue).toList()));
        }
        if (RecordCodec.isAcceptorState(record)) {
            return AcceptorCodec.outline(record);
        }
        Register opened = RecordCodec.decodeRegister(record);
        return RecordCodec.encode(new Register(opened.cell().withoutValue(), opened.tombstone()));
    }

    @Override
    public byte[] contextOf(byte[] record) {
        return ContextCodec.encode(Seen.of(openCausal(record)));
    }

    @Override
    public byte[] recordOf(byte[] context) {
        Seen seen = ContextCodec.decode(context);
        return RecordCodec.encode(new CausalRecord(seen.top().timestamp(), seen.dots(), List.of(), seen.top()));
    }

    @Override
    public int unsettled(byte[] record) {
        return Tallies.unsettled(openCausal(record).context().vector());
    }

    @Override
    public byte[] counted(byte[] record, Dot fresh) {
        return withVector(record, vector -> Tallies.counted(vector, fresh));
    }

    @Override
    public byte[] settled(byte[] record) {
        return withVector(record, Tallies::settled);
    }

    private static byte[] withVector(byte[] record, UnaryOperator<VersionVector> change) {
        CausalRecord opened = openCausal(record);
        CausalContext context = CausalContext.of(
                change.apply(opened.context().vector()), opened.context().cloud());
        return changed(record, opened.with(context));
    }

    @Override
    public byte[] encode(AcceptorState state) {
        return AcceptorCodec.encode(state);
    }

    @Override
    public AcceptorState decode(byte[] record) {
        RecordCodec.kindOf(record);
        return AcceptorCodec.decode(record);
    }

    private static CausalRecord openCausal(byte[] record) {
        RecordKind kind = RecordCodec.kindOf(record);
        if (kind != RecordKind.CAUSAL) {
            throw RecordJoins.mixed(kind, RecordKind.CAUSAL);
        }
        return RecordCodec.decodeCausal(record);
    }

    private static CausalRecord openCausal(Optional<byte[]> record) {
        return record.isPresent() ? openCausal(record.get()) : CausalRecord.EMPTY;
    }

    private static RecordView viewCausal(CausalRecord record) {
        List<Versioned> siblings =
                record.siblings().stream().map(Cell::toVersioned).toList();
        List<Versioned> passedOver = CausalWrites.passedOver(record);
        return new RecordView(
                RecordKind.CAUSAL, siblings, ContextCodec.encode(Seen.of(record)), record.timestamp(), passedOver);
    }

    private static RecordView viewRegister(Register register) {
        List<Versioned> values =
                register.tombstone() ? List.of() : List.of(register.cell().toVersioned());
        return new RecordView(
                RecordKind.LAST_WRITE_WINS, values, NOTHING, register.cell().timestamp());
    }
}
