package io.annulus.spi.version;

import io.annulus.api.version.Dot;
import io.annulus.spi.consensus.AcceptorState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Every operation on records that the store's own bundles use. The versioning bundle registers one service as both this and
 * {@link Versioning}. Pure functions; any thread.
 *
 * <p>Context entries that cover only replaced versions are retired in two steps. First they are <em>marked</em>: the record keeps them, but
 * clients and sessions no longer get them. When no copy of those versions can exist any more, they are dropped.
 */
@ProviderType
public interface RecordFormat extends Versioning {

    /** A key may keep this many retirable origins. */
    int TOLERATED_ORIGINS = 6;
    /**
     * What a view shows of a record, without its values.
     *
     * @param current the siblings that were not passed over
     * @param context as a client gets it; empty for a last-write-wins record
     */
    record Head(long timestamp, int siblings, int current, byte[] context) {}

    /**
     * The result of an overwrite.
     *
     * @param stamp the stamp that the version got
     * @param isLate whether a later write had come first
     * @param removed the values that had been passed over, and that it has replaced
     */
    record Overwritten(byte[] record, Stamp stamp, boolean isLate, List<Versioned> removed) {}

    /** Reads a record that was just verified or encoded, without a checksum or a copy of its values. */
    Head head(byte[] record);

    /** Tells records apart by their length, header and stored checksum, in constant time. It accepts any bytes. Nodes exchange it, so it must not change. */
    long fingerprint(byte[] record);

    /** The record with every value empty. Outlines join with each other as their records do, and must never be stored. */
    byte[] outline(byte[] record);

    /** The record with a confirmed time that is not after the write of one of its values. */
    byte[] withEarliest(byte[] record, Dot value, long millis);

    /** The time from which the age of a verified record's value counts: that of {@link #withEarliest}, or else its timestamp. */
    long earliestMillis(byte[] record, Versioned value);

    /** The record of a delete that may be later than its timestamp. It must be {@link #sealed} before a purge. */
    byte[] unsealed(byte[] record);

    /** The tombstone with a confirmed time at which it existed. The join of any further write breaks the seal. */
    byte[] sealed(byte[] tombstone, long nowMillis);

    /** The time from which the age of a verified tombstone counts; empty if it must be sealed first. */
    OptionalLong latestMillis(byte[] tombstone);

    /** The record without earliest times and seal. A corrupt record is returned as it is. */
    byte[] withoutBounds(byte[] record);

    /**
     * The record after an overwrite by an owner: it replaces everything that {@code seen} has, and its timestamp is raised above all that. The
     * rules of {@link #update} for the dot apply. This and the next three methods need feature level 5.
     *
     * @param seen the owner's record, joined with the outlines of other owners
     */
    Overwritten overwrite(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value);

    /** The same under a write id, whose timestamp is fixed. If {@code seen} has a later version, or this one, it replaces nothing, so {@code seen} must not come from outlines. */
    Overwritten overwriteNamed(Optional<byte[]> seen, Stamp stamp, Optional<byte[]> value);

    /** The delta of an overwrite that replaces the earlier versions of its origin, which must all have earlier timestamps. */
    byte[] overwriteOwn(Stamp stamp, Optional<byte[]> value);

    /**
     * As {@link #update}, for a value that was computed from what it replaces. It takes their rank, so that an overwrite which beats them beats it too.
     *
     * @param basis from {@link #basisOf}; empty if the read found no record
     * @param leastTimestamp its rank if the read found none: later than any tombstone that only some replicas have purged
     */
    byte[] successor(Optional<byte[]> local, byte[] basis, Stamp stamp, Optional<byte[]> value, long leastTimestamp);

    /** The context of a causal record with the rank of its values, for {@link #successor}. */
    byte[] basisOf(byte[] record);

    /** Whether a causal record has an overwrite that beats everything in a basis. */
    boolean overrules(byte[] record, byte[] basis);

    /** Whether only a ring at feature level 5 can read a record. It accepts any bytes. Fast. */
    boolean isRanked(byte[] record);

    /** Whether a write with a context would leave a {@linkplain #isRanked ranked} record. */
    boolean isRankedContext(byte[] context);

    /** Whether a verified record has a value that was passed over. Fast for most records. */
    boolean hasPassedOver(byte[] record);

    /** A causal record in which the values that were passed over are replaced, with a timestamp that is not before the given one. */
    byte[] withoutPassedOver(byte[] record, long timestamp);

    /** The context that a client would get for a causal record. */
    byte[] contextOf(byte[] record);

    /** A causal record without values that has seen a context, and whose latest overwrite has its greatest rank. */
    byte[] recordOf(byte[] context);

    /** The number of entries and dots in a record's context; 0 for a last-write-wins record. Fast. */
    int contextSize(byte[] record);

    /** The number of entries and dots that {@link #marked} would mark. */
    int retirable(byte[] record);

    /** Whether a verified record has more retirable origins than are tolerated. */
    default boolean isGrown(byte[] record) {
        return contextSize(record) > TOLERATED_ORIGINS && retirable(record) > TOLERATED_ORIGINS;
    }

    /** Whether a verified record holds a value, and a purge round has nothing to do for it. */
    default boolean isPlainValue(byte[] record) {
        return !isTombstone(record)
                && !hasPassedOver(record)
                && (contextSize(record) <= 1 || markedMillis(record) == 0 && !isGrown(record));
    }

    /** The wall time of a record's marks, or 0 if it has none. */
    long markedMillis(byte[] record);

    /** Whether a causal record has marks whose time is not before that of any marked version. Those of the second release may be earlier. */
    boolean hasCoveringMarks(byte[] record);

    /** The record with covering marks for all origins that have no live sibling. Every owner must hold the record first. */
    byte[] marked(byte[] record, long nowMillis);

    /** The record without its marks and marked entries. A join brings them back, so it must replace the stored record. */
    byte[] retired(byte[] record);

    /** The record without the time of its marks, so that it counts as unmarked and both steps are taken again. */
    byte[] undated(byte[] record);

    /**
     * A causal record that neither holds nor has seen some of its siblings. A version vector cannot omit one dot, so the record also forgets
     * the replaced versions that follow such a sibling in its entry. If one of them may be the latest overwrite or its successor, the record forgets
     * that overwrite's rank too, which would otherwise act as a delete. Dots that are no siblings are ignored.
     */
    byte[] without(byte[] record, Collection<Dot> siblings);

    /** The number of dots of an origin that a record lists outside its version vector. */
    int looseDots(byte[] record, long origin);

    /** A client's context without the dots outside its version vector. */
    byte[] vectorOf(byte[] context);

    /** The number of writes in a causal record that are not known to be on every owner. */
    int unsettled(byte[] record);

    /** The record with one more unsettled write, by the node that has just issued the dot. */
    byte[] counted(byte[] record, Dot fresh);

    /** The record with no unsettled write. Every owner must hold the record first. */
    byte[] settled(byte[] record);

    /** The record of a key in a linearizable keyspace. */
    byte[] encode(AcceptorState state);

    /** @throws io.annulus.spi.version.CorruptRecordException if the record is corrupt or of another kind */
    AcceptorState decode(byte[] record);
}
