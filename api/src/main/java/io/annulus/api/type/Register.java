package io.annulus.api.type;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A multi-value CRDT register. A write replaces the values that it has seen, and concurrent writes are all kept. */
public final class Register {

    private final TypedKey key;

    /** A view of a key. */
    public Register(Keyspace keyspace, byte[] key) {
        this(TypedKey.of(keyspace, key, DataType.REGISTER));
    }

    private Register(TypedKey key) {
        this.key = key;
    }

    /** Returns a view of the same register with other options. */
    public Register with(ReadOptions reads, WriteOptions writes) {
        return new Register(key.with(reads, writes));
    }

    /** Writes a value. */
    public CompletionStage<WriteResult> set(byte[] value) {
        return key.change(new Change.Put(TypedKey.ONLY, value));
    }

    /** Removes the value. */
    public CompletionStage<WriteResult> clear() {
        return key.change(new Change.Clear());
    }

    /** The values: none, one, or those that were written concurrently. */
    public CompletionStage<List<byte[]>> get() {
        return read().thenApply(Reading::value);
    }

    /** The values, with the receipt. */
    public CompletionStage<Reading<List<byte[]>>> read() {
        return key.read(fields -> fields.isEmpty() ? List.of() : fields.get(0).values());
    }
}
