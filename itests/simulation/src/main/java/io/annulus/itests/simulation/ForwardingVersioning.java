package io.annulus.itests.simulation;

import io.annulus.api.version.Dot;
import io.annulus.internal.session.Floor;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.RecordView;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioned;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Versioning that passes everything on; who listens in, or plants a bug, overrides a method. */
public abstract class ForwardingVersioning implements RecordFormat {

    /** What is called unless a method is overridden. */
    protected final RecordFormat real;

    /** Passes on to this one. */
    protected ForwardingVersioning(RecordFormat real) {
        this.real = real;
    }

    @Override
    public byte[] join(byte[] left, byte[] right) {
        return real.join(left, right);
    }

    @Override
    public void verify(byte[] record) {
        real.verify(record);
    }

    @Override
    public long rank(byte[] record) {
        return real.rank(record);
    }

    @Override
    public byte[] update(Optional<byte[]> local, byte[] context, Stamp stamp, Optional<byte[]> value) {
        return real.update(local, context, stamp, value);
    }

    @Override
    public byte[] delta(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return real.delta(context, stamp, value);
    }

    @Override
    public byte[] named(byte[] context, Stamp stamp, Optional<byte[]> value) {
        return real.named(context, stamp, value);
    }

    @Override
    public List<byte[]> split(byte[] record, int maxBytes) {
        return real.split(record, maxBytes);
    }

    @Override
    public byte[] witness(List<Dot> dots, long timestamp) {
        return real.witness(dots, timestamp);
    }

    @Override
    public boolean hasSeen(byte[] record, Dot dot) {
        return real.hasSeen(record, dot);
    }

    @Override
    public byte[] register(Stamp stamp, Optional<byte[]> value) {
        return real.register(stamp, value);
    }

    @Override
    public RecordView view(byte[] record) {
        return real.view(record);
    }

    @Override
    public byte[] withoutExpired(byte[] record, long nowMillis) {
        return real.withoutExpired(record, nowMillis);
    }

    @Override
    public long expiryMillis(byte[] record) {
        return real.expiryMillis(record);
    }

    @Override
    public boolean isTombstone(byte[] record) {
        return real.isTombstone(record);
    }

    @Override
    public long digest(byte[] record) {
        return real.digest(record);
    }

    @Override
    public Floor floor(byte[] record) {
        return real.floor(record);
    }

    @Override
    public boolean covers(Optional<byte[]> record, byte[] context, Floor floor) {
        return real.covers(record, context, floor);
    }

    @Override
    public final byte[] joinContexts(byte[] left, byte[] right) {
        return real.joinContexts(left, right);
    }

    @Override
    public final void verifyContext(byte[] context) {
        real.verifyContext(context);
    }

    @Override
    public final int contextSize(byte[] record) {
        return real.contextSize(record);
    }

    @Override
    public final int retirable(byte[] record) {
        return real.retirable(record);
    }

    @Override
    public final boolean hasCoveringMarks(byte[] record) {
        return real.hasCoveringMarks(record);
    }

    @Override
    public final long markedMillis(byte[] record) {
        return real.markedMillis(record);
    }

    @Override
    public byte[] marked(byte[] record, long nowMillis) {
        return real.marked(record, nowMillis);
    }

    @Override
    public final byte[] retired(byte[] record) {
        return real.retired(record);
    }

    @Override
    public final byte[] without(byte[] record, Collection<Dot> siblings) {
        return real.without(record, siblings);
    }

    @Override
    public final byte[] undated(byte[] record) {
        return real.undated(record);
    }

    @Override
    public byte[] withEarliest(byte[] record, Dot value, long millis) {
        return real.withEarliest(record, value, millis);
    }

    @Override
    public long earliestMillis(byte[] record, Versioned value) {
        return real.earliestMillis(record, value);
    }

    @Override
    public byte[] unsealed(byte[] record) {
        return real.unsealed(record);
    }

    @Override
    public byte[] sealed(byte[] tombstone, long nowMillis) {
        return real.sealed(tombstone, nowMillis);
    }

    @Override
    public OptionalLong latestMillis(byte[] tombstone) {
        return real.latestMillis(tombstone);
    }

    @Override
    public byte[] withoutBounds(byte[] record) {
        return real.withoutBounds(record);
    }

    @Override
    public final int looseDots(byte[] record, long origin) {
        return real.looseDots(record, origin);
    }

    @Override
    public final byte[] vectorOf(byte[] context) {
        return real.vectorOf(context);
    }

    @Override
    public byte[] encode(AcceptorState state) {
        return real.encode(state);
    }

    @Override
    public AcceptorState decode(byte[] record) {
        return real.decode(record);
    }

    @Override
    public Head head(byte[] record) {
        return real.head(record);
    }

    @Override
    public long fingerprint(byte[] record) {
        return real.fingerprint(record);
    }

    @Override
    public final byte[] outline(byte[] record) {
        return real.outline(record);
    }

    @Override
    public final byte[] contextOf(byte[] record) {
        return real.contextOf(record);
    }

    @Override
    public final byte[] recordOf(byte[] context) {
        return real.recordOf(context);
    }

    @Override
    public int unsettled(byte[] record) {
        return real.unsettled(record);
    }

    @Override
    public final byte[] counted(byte[] record, Dot fresh) {
        return real.counted(record, fresh);
    }

    @Override
    public final byte[] settled(byte[] record) {
        return real.settled(record);
    }

    @Override
    public Overwritten overwrite(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value) {
        return real.overwrite(seen, stamp, value);
    }

    @Override
    public Overwritten overwriteNamed(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value) {
        return real.overwriteNamed(seen, stamp, value);
    }

    @Override
    public byte[] overwriteOwn(Stamp stamp, Optional<byte[]> value) {
        return real.overwriteOwn(stamp, value);
    }

    @Override
    public byte[] successor(
            Optional<byte[]> local, byte[] basis, Stamp stamp, Optional<byte[]> value, long leastTimestamp) {
        return real.successor(local, basis, stamp, value, leastTimestamp);
    }

    @Override
    public byte[] basisOf(byte[] record) {
        return real.basisOf(record);
    }

    @Override
    public boolean overrules(byte[] record, byte[] basis) {
        return real.overrules(record, basis);
    }

    @Override
    public boolean isRanked(byte[] record) {
        return real.isRanked(record);
    }

    @Override
    public boolean isRankedContext(byte[] context) {
        return real.isRankedContext(context);
    }

    @Override
    public boolean hasPassedOver(byte[] record) {
        return real.hasPassedOver(record);
    }

    @Override
    public byte[] withoutPassedOver(byte[] record, long timestamp) {
        return real.withoutPassedOver(record, timestamp);
    }
}
