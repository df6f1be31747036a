package io.annulus.api.bulk;

import io.annulus.api.Receipt;
import io.annulus.api.cluster.NodeId;
import io.annulus.internal.transfer.BackupSource;
import io.annulus.internal.transfer.DataIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** The whole records of a keyspace, for backup and migration. Any thread may call; no call blocks. */
@ProviderType
public interface Records {
    /**
     * As {@link io.annulus.api.Keyspace#iterate}, including tombstones. It asks every reachable owner, and needs a majority that overlaps the
     * keyspace's W.
     */
    CompletionStage<Chunk<StoredRecord>> read(Cursor cursor);

    /**
     * As {@link #read}, but it fails with a {@link io.annulus.api.GuaranteeNotMetException} where a range in doubt could hide an acknowledged write. It is
     * unavailable where an owner has fallen silent that could hide one together with the nodes that the last {@link #awaitStandIns} passed over.
     */
    CompletionStage<Chunk<StoredRecord>> readBeyondDoubt(Cursor cursor);

    /**
     * Waits for a few seconds until {@link #read} finds the writes that stand-ins have helped to acknowledge at the keyspace's W.
     *
     * @param age writes that are younger by more than a fifth are not awaited, so a repetition can end while new hints arrive
     * @return none if it finds them all; otherwise the nodes that are silent or lack hints
     */
    CompletionStage<Set<NodeId>> awaitStandIns(Duration age);

    /**
     * Joins records into the keyspace as repair does, so later writes and deletes win and a repetition changes nothing. A linearizable keyspace
     * takes the values of keys that have none, even deleted ones, under new versions. The batch paces itself. A value whose tombstone has been
     * purged comes back; {@link #join(List, long)} refuses instead.
     *
     * @param records by key, from a keyspace of the same mode in any cluster
     * @return for each key, the receipt of its write
     * @throws IllegalArgumentException if a record is corrupt or of another mode
     */
    CompletionStage<List<KeyResult<Receipt>>> join(List<Map.Entry<byte[], byte[]>> records);

    /**
     * As {@link #join(List)}, for records of a known age. A key fails with a {@link io.annulus.api.LimitExceededException}, and is not
     * applied, if its turn comes when the records are older than {@link #tombstoneRetention}. A linearizable keyspace keeps its deletes too.
     *
     * @param asOfMillis the wall time since which the records may have missed deletes, such as the start of their export
     */
    CompletionStage<List<KeyResult<Receipt>>> join(List<Map.Entry<byte[], byte[]>> records, long asOfMillis);

    /**
     * Writes the values of records as new, {@linkplain io.annulus.api.WriteOptions#overwriting overwriting} ones. Several values of a key become
     * siblings, and expired ones are left out. A default TTL applies only where the record itself is not known. The batch paces itself.
     *
     * @throws IllegalArgumentException if a key has several values and the keyspace is not causal
     */
    CompletionStage<List<KeyResult<Receipt>>> overwrite(List<StoredRecord> records);

    /**
     * Why {@link #join} would refuse a record whose key and values each fit the keyspace's settings, if it would do so in a healthy cluster too.
     * It writes nothing.
     */
    CompletionStage<Optional<String>> refusalOfJoin(StoredRecord record);

    /** As {@link #refusalOfJoin}, for {@link #overwrite}. */
    Optional<String> refusalOfOverwrite(StoredRecord record);

    /** The keyspace's settings in force on this node, as {@link io.annulus.api.Annulus#createKeyspace(String, Map)} takes them. */
    Map<String, String> configuration();

    /**
     * The data that this node serves now. Pages that were read between two calls with the same generation are of that generation.
     *
     * @hidden
     */
    CompletionStage<DataIdentity> identity();

    /**
     * Opens a record of any mode.
     *
     * @throws IllegalArgumentException if it is corrupt
     */
    StoredRecord open(byte[] key, byte[] record);

    /**
     * The reads of a backup.
     *
     * @hidden
     */
    BackupSource backupSource();

    /** The minimum time that a tombstone is kept; zero means forever. Older records may hold values whose tombstones were purged. */
    Duration tombstoneRetention();
}
