package io.annulus.replication.keyspace;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.crdt.TypedChanges;
import io.annulus.crdt.WriterStore;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.keyspace.operation.Operations;
import io.annulus.replication.node.context.NodeContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Changes of the typed keys of a keyspace: checks what the consumer passes in, and says what is to be done on the loop. Any thread; never blocks. */
public final class TypedKeys {

    private final CheckedKeys store;
    private final NodeContext node;
    private final WriterStore writers;
    private final int mostWaiting;
    private final LastReading readings = new LastReading();

    /** The changes of the keyspace's latest generation, by its wire name. Owned by the event loop. */
    private final Map<String, TypedChanges> changes = new HashMap<>();

    /**
     * The typed keys.
     *
     * @param store reads and writes values
     * @param mostWaiting changes that may wait at a time
     */
    public TypedKeys(CheckedKeys store, WriterStore writers, int mostWaiting) {
        this.store = store;
        this.node = store.caller().node();
        this.writers = writers;
        this.mostWaiting = mostWaiting;
    }

    /**
     * Checks a change.
     *
     * @return carries it out, on the event loop
     * @throws IllegalArgumentException when it does not fit the type, the keyspace or the options
     */
    Operations.Body<WriteResult> change(
            byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write) {
        checkType(type);
        if (!TypedChanges.fits(type, Objects.requireNonNull(change, "change"))) {
            throw new IllegalArgumentException(
                    "A " + type + " does not support " + change + ". Use the typed view for this CRDT.");
        }
        if (write.namesVersions() || write.ttlMillis() != 0) {
            throw new IllegalArgumentException("A change to a " + type + " reads the context itself and cannot expire."
                    + " Remove the context and TTL from the write options.");
        }
        if (write.writeId().isPresent()) {
            throw new IllegalArgumentException("Changes to a " + type + " are batched, so they cannot use write id "
                    + write.writeId().get() + ". To make an increment idempotent, use Increment.");
        }
        return (keyspace, leftMillis, done) ->
                changesOf(keyspace.wireName()).submit(key, type, change, read, write, done);
    }

    LastReading readings() {
        return readings;
    }

    /** A truncation ends all that the node remembers of the keys. */
    private TypedChanges changesOf(String generation) {
        if (!changes.containsKey(generation)) {
            changes.clear();
            changes.put(
                    generation,
                    new TypedChanges(new TypedWrites(store, generation), node.runtime(), writers, mostWaiting));
        }
        return changes.get(generation);
    }

    /**
     * Checks that the keyspace can hold a type.
     *
     * @throws IllegalArgumentException when it cannot
     */
    void checkType(DataType type) {
        Objects.requireNonNull(type, "type");
        if (store.caller().settings().mode() != KeyspaceMode.CAUSAL
                || store.caller().merging().isAsked()) {
            throw new IllegalArgumentException(
                    "Keyspace '" + store.caller().settings().name() + "' cannot hold a " + type
                            + " because it is not causal or has a merge function."
                            + " Use a causal keyspace without a merge function.");
        }
    }
}
