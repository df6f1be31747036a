package io.annulus.api;

import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads and writes that use only the first n owners of each key, as {@link Keyspace#firstOwners} returns them. R and W count among those:
 * a quorum is a majority of n, and the keyspace's R and W apply up to n. Receipts show n as their number of copies. If n is less than the
 * keyspace's N, they claim no guarantee beyond {@link Guarantee#EVENTUAL}, because other requests may use other owners.
 *
 * <p>No stand-in takes part and no hint is stored for the other owners. They still get a write later, through the journal or anti-entropy.
 * Options that rely on a majority of all owners throw {@link IllegalArgumentException}: sessions, atomic and bounded reads, and a sloppy quorum.
 * Any thread may call; no call blocks.
 */
@ProviderType
public interface FirstOwners {
    /** As {@link Keyspace#get(byte[], ReadOptions)}. */
    CompletionStage<ReadResult> get(byte[] key, ReadOptions options);

    /** As {@link Keyspace#put(byte[], byte[], WriteOptions)}. */
    CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options);

    /** As {@link Keyspace#delete}. */
    CompletionStage<WriteResult> delete(byte[] key, WriteOptions options);
}
