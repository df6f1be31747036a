package io.annulus.api.type;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * An observed-remove CRDT set of byte arrays. An addition wins over a removal that had not seen it. {@link #remove} affects what a read
 * sees at that time, with the keyspace's R unless {@link #with} sets another.
 */
public final class SetView {

    private static final byte[] THERE = {};

    private final TypedKey key;

    /** A view of a key. */
    public SetView(Keyspace keyspace, byte[] key) {
        this(TypedKey.of(keyspace, key, DataType.SET));
    }

    private SetView(TypedKey key) {
        this.key = key;
    }

    /** Returns a view of the same set with other options. */
    public SetView with(ReadOptions reads, WriteOptions writes) {
        return new SetView(key.with(reads, writes));
    }

    /** Adds an element. */
    public CompletionStage<WriteResult> add(byte[] element) {
        return key.change(new Change.Put(element, THERE));
    }

    /** Removes an element. */
    public CompletionStage<WriteResult> remove(byte[] element) {
        return key.change(new Change.Remove(element));
    }

    /** Removes all elements. */
    public CompletionStage<WriteResult> clear() {
        return key.change(new Change.Clear());
    }

    /** The elements, in the order of their unsigned bytes. */
    public CompletionStage<List<byte[]>> get() {
        return read().thenApply(Reading::value);
    }

    /** The elements, with the receipt. */
    public CompletionStage<Reading<List<byte[]>>> read() {
        return key.read(fields -> fields.stream().map(Field::name).toList());
    }
}
