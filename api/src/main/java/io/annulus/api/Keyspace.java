package io.annulus.api;

import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.bulk.Records;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.type.Change;
import io.annulus.api.type.Counter;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Flag;
import io.annulus.api.type.MapView;
import io.annulus.api.type.Reading;
import io.annulus.api.type.Register;
import io.annulus.api.type.SetView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A map from byte-array keys to byte-array values, each stored on N replicas. In OSGi it is a service that matches
 * {@code (kv.keyspace=NAME)}, registered from its first quorum until the node stops. {@link io.annulus.api.map.TypedMap} offers a blocking, typed view.
 *
 * <p>It is thread-safe, and no call blocks. An invalid argument throws an {@link IllegalArgumentException} that names the value. Other
 * failures complete the stage with an {@link AnnulusException}, which says whether the operation may have been applied and carries the
 * {@link Receipt} so far. Keys have 1 to 1024 bytes, and values 0 to {@link KeyspaceSettings#maxValueBytes()}. Do not modify an array that
 * you passed in until the stage completes.
 */
@ProviderType
public interface Keyspace {

    /** Reads the most recent value of a key; see {@link ReadOptions#defaults}. */
    default CompletionStage<ReadResult> get(byte[] key) {
        return get(key, ReadOptions.defaults());
    }

    /** Reads a key. */
    CompletionStage<ReadResult> get(byte[] key, ReadOptions options);

    /** Reads a key as {@link #get} does, and also returns its expiry. */
    CompletionStage<TimedRead> getTimed(byte[] key, ReadOptions options);

    /**
     * A view of this keyspace whose puts, updates, conditional writes and batches set or keep an expiry. It is cheap, and shares this object's
     * limits and lifetime. Deletes, leases and {@link #records} are not affected. Its writes can have a TTL only with {@link Expiry#keep}.
     * CRDTs cannot expire, so a view with an instant refuses to change them.
     */
    Keyspace withExpiry(Expiry expiry);

    /**
     * The cluster's time, by which values expire. It differs from this machine's clock if that is wrong. It asks no other node, and fails with an
     * {@link UnavailableException} if the cluster has not confirmed this node's time.
     */
    CompletionStage<Instant> confirmedTime();

    /** The argument of {@link #withExpiry}, if this is such a view. */
    Optional<Expiry> expiry();

    /** Stores or overwrites a value. This node applies the writes of a key in the order of their calls. */
    default CompletionStage<WriteResult> put(byte[] key, byte[] value) {
        return put(key, value, WriteOptions.defaults());
    }

    /** Writes a key. */
    CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options);

    /** Deletes a key, whether or not it has a value. */
    default CompletionStage<WriteResult> delete(byte[] key) {
        return delete(key, WriteOptions.defaults());
    }

    /** Deletes a key, or only the versions that the options' context covers. */
    CompletionStage<WriteResult> delete(byte[] key, WriteOptions options);

    /** As {@link #update(byte[], Merge, ReadOptions, WriteOptions)} with the keyspace's R and W. */
    default CompletionStage<WriteResult> update(byte[] key, Merge merge) {
        return update(key, merge, ReadOptions.defaults(), WriteOptions.defaults());
    }

    /**
     * Reads a key, applies a function to its values and replaces them with the result. The value keeps the key's expiry, unless the write options
     * have a TTL or this is a {@linkplain #withExpiry view with an expiry}. The write options must have no context and no write id.
     *
     * <p>While the key's owners are connected, a causal keyspace applies each update exactly once. If another write came first, the function is
     * called again, and only its last result is stored. Updates on both sides of a partition, or in two regions, leave siblings, and the next
     * function receives them all. In a last-write-wins keyspace, the later of two concurrent updates wins.
     *
     * <p>Concurrent updates of one key with equal options and no session may share a read and a write. Each function then receives
     * the result of the previous one, and its own result is stored only together with that one.
     *
     * <p>In a linearizable keyspace the update is atomic. It waits for its turn until the write's timeout, and gets a version of its own.
     * The function may be called again, and only the input of its last call is certain to have been the key's value.
     */
    CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write);

    /** Writes a key of a linearizable keyspace only if it has no value. */
    default CompletionStage<ConditionalResult> putIfAbsent(byte[] key, byte[] value) {
        return compareAndSet(key, Expected.absent(), value);
    }

    /** As {@link #compareAndSet(byte[], Expected, Optional, WriteOptions)} with a value and the default options. */
    default CompletionStage<ConditionalResult> compareAndSet(byte[] key, Expected expected, byte[] value) {
        return compareAndSet(key, expected, Optional.of(value), WriteOptions.defaults());
    }

    /** Deletes a key of a linearizable keyspace only if it meets a condition. */
    default CompletionStage<ConditionalResult> deleteIf(byte[] key, Expected expected) {
        return compareAndSet(key, expected, Optional.empty(), WriteOptions.defaults());
    }

    /**
     * Writes or deletes a key of a {@linkplain KeyspaceSettings#linearizable() linearizable} keyspace, atomically and only if it meets a condition.
     * After an {@link OutcomeUnknownException}, repeat the call with the same {@linkplain #newWriteId write id}; it has at most one effect.
     *
     * @param value empty to delete the key
     * @param options may set a timeout, a TTL and a write id
     * @throws IllegalArgumentException in another kind of keyspace, or for options that ask for less than a majority of the owners
     */
    CompletionStage<ConditionalResult> compareAndSet(
            byte[] key, Expected expected, Optional<byte[]> value, WriteOptions options);

    /**
     * The leases that are stored in this keyspace.
     *
     * @throws IllegalArgumentException unless it is linearizable
     */
    Leases leases();

    /** The CRDT counter under a key of a causal keyspace. */
    default Counter counter(byte[] key) {
        return new Counter(this, key);
    }

    /** The CRDT set under a key of a causal keyspace. */
    default SetView set(byte[] key) {
        return new SetView(this, key);
    }

    /** The CRDT map under a key of a causal keyspace. */
    default MapView map(byte[] key) {
        return new MapView(this, key);
    }

    /** The CRDT register under a key of a causal keyspace. */
    default Register register(byte[] key) {
        return new Register(this, key);
    }

    /** The CRDT flag under a key of a causal keyspace. */
    default Flag flag(byte[] key) {
        return new Flag(this, key);
    }

    /**
     * Changes a CRDT; views such as {@link #counter} are more convenient. This node applies the changes of a key in call order, and
     * combines waiting ones into one write. A change reads the key first, so it needs R replicas, and a removal affects what that read
     * sees. The write options must have no context or TTL, and their timeout covers the whole change.
     *
     * <p>Fails with {@link WrongTypeException} if the key holds another type. {@link #delete} removes the whole state that it has seen, and
     * a concurrent change can restore it, so reset or clear a CRDT through its view instead.
     *
     * @throws IllegalArgumentException if the keyspace is not causal or has a merge function
     */
    CompletionStage<WriteResult> change(byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write);

    /**
     * Reads the fields of a CRDT, sorted by the unsigned bytes of their names; there are none if it was never changed. Fails with
     * {@link WrongTypeException} if the key holds another type.
     *
     * @throws IllegalArgumentException if the keyspace is not causal or has a merge function
     */
    CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options);

    /**
     * Creates an id for one write of a key, for {@link WriteOptions#withWriteId}. It makes retries of a put or delete idempotent:
     *
     * <pre>{@code
     * WriteId id = keyspace.newWriteId(key);
     * keyspace.put(key, value, options.withWriteId(id));      // failed as unknown? The same again, through any node,
     * keyspace.outcome(key, id);                              // or this: was it done?
     * }</pre>
     *
     * <p>Create an id only for a write that you send. An unused one adds a few bytes to the key's context until that entry is retired. The
     * id carries the time of the write, so that a late retry replaces nothing newer.
     */
    WriteId newWriteId(byte[] key);

    /**
     * Resolves the outcome of a write, within the keyspace's timeout. If an owner has the write, it is copied to W owners and reported as
     * applied. If none has it, it is fenced, so that it can never appear, and reported as not applied. Fencing needs a reply from every
     * owner, and the ring in which the id was created. Otherwise the outcome stays unknown; retry the write with the same id.
     *
     * <p>In a last-write-wins keyspace, a write that was replaced or never arrived stays unknown until it is retried. A linearizable
     * keyspace never reports a write as not applied either.
     *
     * <p>In an unsynced keyspace, a crash can undo a write that was already read. Such a write is also reported as not applied.
     *
     * @param id from {@link #newWriteId} or {@link OutcomeUnknownException#writeId()}
     */
    CompletionStage<WriteFate> outcome(byte[] key, WriteId id);

    /**
     * Requests that use only the first owners of each key's preference list.
     *
     * @param n from 1 to the keyspace's N
     * @throws IllegalArgumentException if n is out of that range, or the keyspace is linearizable or has {@code maxVersionsBehind}
     */
    FirstOwners firstOwners(int n);

    /**
     * Reads a key unless it still has the versions of an earlier result. No value travels in that case, except for atomic and bounded reads,
     * causal sessions and linearizable keyspaces. A keyspace with a merge function always returns the result.
     *
     * @param tag the {@link ReadResult#tag} of the earlier result
     * @return empty if nothing changed
     */
    default CompletionStage<Optional<ReadResult>> getIfChanged(byte[] key, long tag, ReadOptions options) {
        return get(key, options).thenApply(result -> Optional.of(result).filter(found -> found.tag() != tag));
    }

    /**
     * Reads up to {@value KeyResult#MOST_KEYS} distinct keys, as fast as the node admits them. The timeout applies to each key. When no key
     * has succeeded for that long, the rest are not begun.
     *
     * @return an outcome for each key, in their order; the stage itself does not fail
     */
    CompletionStage<List<KeyResult<ReadResult>>> getAll(List<byte[]> keys, ReadOptions options);

    /** Writes keys and values as {@link #getAll} reads them. The options cannot have a write id, or the context of a key. */
    CompletionStage<List<KeyResult<WriteResult>>> putAll(List<Map.Entry<byte[], byte[]>> entries, WriteOptions options);

    /** Deletes keys as {@link #putAll} writes them.  */
    CompletionStage<List<KeyResult<WriteResult>>> deleteAll(List<byte[]> keys, WriteOptions options);

    /**
     * Reads the next page of keys that have a value, in no meaningful order. Each key that exists throughout an iteration comes exactly once,
     * no older than a read with the same R at its start. It is not a snapshot. After a failure, call again with the same cursor.
     *
     * @param options may set R and a timeout for the page
     */
    CompletionStage<Chunk<Item>> iterate(Cursor cursor, ReadOptions options);

    /** The whole records, for backup and migration. */
    Records records();

    /**
     * Calls a listener with the key's current state, and again after it changed or expired. It may skip states, but always gets the last.
     *
     * @throws LimitExceededException if the node has {@value Subscription#MOST} subscriptions
     */
    Subscription watch(byte[] key, KeyListener listener);

    /**
     * Reads the next page of the change feed. The key of every acknowledged write comes at least once, unless a gap is reported. To build a
     * copy, get a cursor with {@link FeedCursor#now} first, then iterate, then read the feed. After a failure, call again with the same cursor.
     *
     * @throws IllegalArgumentException unless the keyspace has {@code feed = true}
     */
    CompletionStage<Changes> changes(FeedCursor cursor);

    /** Calls a listener with everything that {@link #changes} returns from a cursor on. It throws as that and {@link #watch} do. */
    Subscription follow(FeedCursor cursor, KeyListener listener);

    /** The settings in force, with N, R and W as the ring has them. */
    KeyspaceSettings settings();
}
