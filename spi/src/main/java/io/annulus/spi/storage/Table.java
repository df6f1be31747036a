package io.annulus.spi.storage;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * One table: records sorted by (token, key), each the join of all that was appended under its key. Used on the event loop
 * only; completions run there, some before the call returns.
 */
@ProviderType
public interface Table {

    /** Its name. */
    String name();

    /**
     * Joins a record into the table. Completes when the record is durable and visible, in that order; what became of it is
     * the result. Fails with {@link StorageFullException} before any effect, with {@link StorageFencedException} when the
     * log failed (the write may or may not survive), with {@link CorruptDataException} when the record is damaged.
     */
    void append(Token token, byte[] key, byte[] record, Completion<Durability> completion);

    /** An append that frees space, and may therefore use a part of the disk reserve. Removals and replacements always may. Internal. */
    void append(Token token, byte[] key, byte[] record, SpaceClaim claim, Completion<Durability> completion);

    /**
     * Reads the record of a key; empty when the table certainly holds none. Fails with {@link CorruptDataException} when a
     * damaged range might hold it: absent means absent.
     */
    void read(Token token, byte[] key, Completion<Optional<byte[]>> completion);

    /**
     * Where a read of a key has to look now: {@code memtable} and files whose range and filter do not rule it out, the newest first. For people;
     * empty where the store does not say.
     */
    default List<String> whereToLook(Token token, byte[] key) {
        return List.of();
    }

    /**
     * The greatest {@link io.annulus.spi.version.RecordJoin#rank rank} of the records that were there when the table was opened, or more.
     * Those that lie among removed keys, or among records without a rank, need not count. Fast. {@code Long.MAX_VALUE} where it is not known,
     * or not yet.
     */
    long mostRank();

    /**
     * Reads records in order of (token, key), from a token on.
     *
     * @param from first token, inclusive
     * @param to last token, inclusive
     * @param afterKey of the entries at {@code from}, skip those up to and including this key; empty skips none
     * @param limit greatest number of entries, 1 to 1024
     * @param completion takes the entries; fewer than {@code limit} means that the range is exhausted
     */
    default void scan(Token from, Token to, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> completion) {
        scan(TokenSet.ALL, from, to, afterKey, limit, completion);
    }

    /**
     * As the other scan, but it returns only the records of some tokens. Its cost follows the gaps or the records in them, whichever are fewer.
     * Corruption in a gap may fail it.
     */
    void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion);

    /**
     * Calls a listener with the token of each record that is joined into the table from now on, some time after it became visible, until
     * it is cancelled.
     */
    Cancellable listen(Consumer<Token> listener);

    /**
     * Removes a key, durably. Appends to the same key that come later stay. Of replicated data, where a delete is a record, only what no
     * other replica can bring back.
     */
    void remove(Token token, byte[] key, Completion<Durability> completion);

    /** Removes a key and appends a record in one step, of which a crash leaves all or nothing. Fails like {@link #append}. */
    void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion);

    /**
     * As {@link #scan}, but a large record that needs neither purge nor retirement may come as an empty array, so that its value is not read.
     */
    default void scanForPurge(
            Token from, Token to, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> completion) {
        scan(from, to, afterKey, limit, completion);
    }

    /** Sets which keys it may leave out from now on. Keeping them is correct too. */
    void leaveOut(DeadKeys keys);

    /** The leaves of its Merkle tree, which only the table of a keyspace has. */
    MerkleLeaves leaves();

    /** Reads that bypass the event loop, if it offers them. */
    default Optional<MemoryReads> memoryReads() {
        return Optional.empty();
    }
}
