package io.annulus.api.type;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * A CRDT map whose fields hold values or counts. A put replaces the values that it has seen, concurrent puts are all kept, and increments
 * add up. A change of a field wins over a removal that had not seen it.
 */
public final class MapView {

    private final TypedKey key;

    /** A view of a key. */
    public MapView(Keyspace keyspace, byte[] key) {
        this(TypedKey.of(keyspace, key, DataType.MAP));
    }

    private MapView(TypedKey key) {
        this.key = key;
    }

    /** Returns a view of the same map with other options. */
    public MapView with(ReadOptions reads, WriteOptions writes) {
        return new MapView(key.with(reads, writes));
    }

    /** Sets the value of a field. */
    public CompletionStage<WriteResult> put(String field, byte[] value) {
        return key.change(new Change.Put(bytes(field), value));
    }

    /** Adds to the count of a field. As with a {@link Counter}, a retry may count twice. */
    public CompletionStage<WriteResult> increment(String field, long delta) {
        return key.change(new Change.Add(bytes(field), delta));
    }

    /** Adds to the count of a field idempotently. */
    public CompletionStage<WriteResult> increment(String field, Increment increment) {
        return key.change(new Change.AddOnce(bytes(field), increment));
    }

    /** Removes a field with its values and its count. */
    public CompletionStage<WriteResult> remove(String field) {
        return key.change(new Change.Remove(bytes(field)));
    }

    /** Removes all fields. */
    public CompletionStage<WriteResult> clear() {
        return key.change(new Change.Clear());
    }

    /** The fields by name. */
    public CompletionStage<SortedMap<String, Field>> get() {
        return read().thenApply(Reading::value);
    }

    /** The fields by name, with the receipt. */
    public CompletionStage<Reading<SortedMap<String, Field>>> read() {
        return key.read(MapView::byName);
    }

    private static SortedMap<String, Field> byName(List<Field> fields) {
        SortedMap<String, Field> found = new TreeMap<>();
        fields.forEach(field -> found.put(new String(field.name(), StandardCharsets.UTF_8), field));
        return Collections.unmodifiableSortedMap(found);
    }

    private static byte[] bytes(String field) {
        return field.getBytes(StandardCharsets.UTF_8);
    }
}
