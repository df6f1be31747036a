package io.annulus.api.type;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A CRDT flag that is initially off. Enabling wins over a disabling that had not seen it. */
public final class Flag {

    private static final byte[] ON = {};

    private final TypedKey key;

    /** A view of a key. */
    public Flag(Keyspace keyspace, byte[] key) {
        this(TypedKey.of(keyspace, key, DataType.FLAG));
    }

    private Flag(TypedKey key) {
        this.key = key;
    }

    /** Returns a view of the same flag with other options. */
    public Flag with(ReadOptions reads, WriteOptions writes) {
        return new Flag(key.with(reads, writes));
    }

    /** Switches it on. */
    public CompletionStage<WriteResult> enable() {
        return key.change(new Change.Put(TypedKey.ONLY, ON));
    }

    /** Switches it off. */
    public CompletionStage<WriteResult> disable() {
        return key.change(new Change.Clear());
    }

    /** Whether it is on. */
    public CompletionStage<Boolean> get() {
        return read().thenApply(Reading::value);
    }

    /** Whether it is on, with the receipt. */
    public CompletionStage<Reading<Boolean>> read() {
        return key.read(Flag::isOn);
    }

    private static Boolean isOn(List<Field> fields) {
        return !fields.isEmpty();
    }
}
