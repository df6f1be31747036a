package io.annulus.versioning;

import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Dot;
import io.annulus.api.version.Floor;
import io.annulus.api.version.RecordKind;
import io.annulus.api.version.RecordView;
import io.annulus.api.version.Stamp;
import io.annulus.api.version.Versioned;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.version.RecordFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Records of dotted version vector sets and of last-write-wins registers. Stateless; any thread. */
public final class RecordVersioning implements RecordFormat {

    /**
     * Most entries and dots in the context of a record that is written here. It is half of what a record may hold, so that
     * the join of any two contexts that were written at one time still fits.
     */
    static final int MAX_WRITTEN = DotTable.MAX_ENTRIES / 2;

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
        CausalContext seen = clientContext(context, stamp.dot());
        CausalRecord before = local.map(RecordVersioning::openCausal).orElse(CausalRecord.EMPTY);
        Dot dot = stamp.dot();
        long latest = before.context().greatest(dot.origin());
        if (latest >= dot.sequence()) {
            throw new IllegalStateException("Dot " + dot + " is stale: the local record already includes sequence "
                    + latest + " of its origin. Allocate the dot after reading the record.");
        }
        List<Cell> siblings = new ArrayList<>(before.siblings().size() + 1);
        for (Cell cell : before.siblings()) {
            if (!seen.contains(cell.dot())) {
                siblings.add(cell);
            }
        }
        value.ifPresent(bytes -> siblings.add(cell(stamp, bytes)));
        siblings.sort((left, right) -> left.dot().compareTo(right.dot()));
        CausalContext united = before.context().join(seen).raised(dot.origin(), dot.sequence());
        checkSize(united);
        long timestamp = Long.compareUnsigned(before.timestamp(), stamp.timestamp()) >= 0
                ? before.timestamp()
                : stamp.timestamp();
        return changed(local.orElse(NOTHING), new CausalRecord(timestamp, united, siblings));
    }

    @Override
    public byte[] delta(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return deltaOf(clientContext(context, stamp.dot()), stamp, value);
    }

    @Override
    public byte[] named(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return deltaOf(ContextCodec.decode(context), stamp, value);
    }

    private static byte[] deltaOf(CausalContext context, Stamp stamp, Optional<byte[]> value) {
        CausalContext seen = context.with(stamp.dot());
        checkSize(seen);
        List<Cell> siblings = value.map(bytes -> List.of(cell(stamp, bytes))).orElse(List.of());
        return RecordCodec.encode(new CausalRecord(stamp.timestamp(), seen, siblings));
    }

    @Override
    public byte[] witness(List<Dot> dots, long timestamp) {
        CausalContext seen = CausalContext.EMPTY;
        for (Dot dot : dots) {
            seen = seen.with(dot);
        }
        return RecordCodec.encode(new CausalRecord(timestamp, seen, List.of()));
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
        return RecordCodec.encode(new Register(cell(stamp, value.orElse(NOTHING)), value.isEmpty()));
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
            return new Head(RecordCodec.timestampOfRegister(record), RecordCodec.values(record), NOTHING);
        }
        CausalRecord opened = RecordCodec.decodeCausal(record);
        return new Head(
                opened.timestamp(),
                opened.siblings().size(),
                ContextCodec.encode(ContextMarks.visible(opened.context())));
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
                yield alive.size() == opened.siblings().size()
                        ? record
                        : changed(record, new CausalRecord(opened.timestamp(), opened.context(), alive));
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
        CausalContext held = record.map(bytes -> openCausal(bytes).context())
                .orElse(CausalContext.EMPTY)
                .join(ContextCodec.decode(context));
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
        return changed(
                record,
                new CausalRecord(opened.timestamp(), ContextMarks.marked(opened, nowMillis), opened.siblings()));
    }

    @Override
    public byte[] retired(byte[] record) {
        CausalRecord opened = openCausal(record);
        return changed(
                record,
                new CausalRecord(
                        opened.timestamp(),
                        ContextMarks.visible(opened.context())
                                .join(CausalContext.of(
                                        Tallies.onlyUnsettled(opened.context().vector()), List.of())),
                        opened.siblings()));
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
        return ContextCodec.encode(CausalContext.of(ContextCodec.decode(context).vector(), List.of()));
    }

    @Override
    public byte[] outline(byte[] record) {
        if (RecordCodec.kindOf(record) == RecordKind.CAUSAL) {
            CausalRecord opened = RecordCodec.decodeCausal(record);
            return RecordCodec.encode(new CausalRecord(
                    opened.timestamp(),
                    opened.context(),
                    opened.siblings().stream().map(RecordVersioning::emptied).toList()));
        }
        if (RecordCodec.isAcceptorState(record)) {
            return AcceptorCodec.outline(record);
        }
        Register opened = RecordCodec.decodeRegister(record);
        return RecordCodec.encode(new Register(emptied(opened.cell()), opened.tombstone()));
    }

    @Override
    public byte[] contextOf(byte[] record) {
        return ContextCodec.encode(ContextMarks.visible(openCausal(record).context()));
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
        return changed(record, new CausalRecord(opened.timestamp(), context, opened.siblings()));
    }

    private static Cell emptied(Cell cell) {
        return cell(new Stamp(cell.dot(), cell.timestamp(), cell.expiryMillis()), NOTHING);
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

    private static CausalContext clientContext(byte[] context, Dot fresh) {
        CausalContext seen = ContextCodec.decode(context);
        long greatest = seen.greatest(fresh.origin());
        if (greatest >= fresh.sequence()) {
            throw new IllegalArgumentException("The context is invalid: it includes sequence " + greatest
                    + " of origin " + Long.toHexString(fresh.origin()) + ", which has only reached sequence "
                    + fresh.sequence() + ". Pass the context of a read or write result unchanged.");
        }
        return seen;
    }

    private static void checkSize(CausalContext context) {
        if (context.size() > MAX_WRITTEN && ContextMarks.visible(context).size() > MAX_WRITTEN) {
            throw new IllegalArgumentException("The key's context has " + context.size() + " entries; the limit is "
                    + MAX_WRITTEN + ". The write was not applied; use another key.");
        }
    }

    private static CausalRecord openCausal(byte[] record) {
        RecordKind kind = RecordCodec.kindOf(record);
        if (kind != RecordKind.CAUSAL) {
            throw RecordJoins.mixed(kind, RecordKind.CAUSAL);
        }
        return RecordCodec.decodeCausal(record);
    }

    private static Cell cell(Stamp stamp, byte[] value) {
        return new Cell(stamp.dot(), stamp.timestamp(), stamp.expiryMillis(), value, 0, value.length);
    }

    private static RecordView viewCausal(CausalRecord record) {
        List<Versioned> siblings =
                record.siblings().stream().map(Cell::toVersioned).toList();
        return new RecordView(
                RecordKind.CAUSAL,
                siblings,
                ContextCodec.encode(ContextMarks.visible(record.context())),
                record.timestamp());
    }

    private static RecordView viewRegister(Register register) {
        List<Versioned> values =
                register.tombstone() ? List.of() : List.of(register.cell().toVersioned());
        return new RecordView(
                RecordKind.LAST_WRITE_WINS, values, NOTHING, register.cell().timestamp());
    }
}
