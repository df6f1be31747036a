package io.annulus.crdt;

import io.annulus.api.ring.Token;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** What a typed key holds, as one sibling has it or several together. Mutable; confined to whoever merges. */
public final class TypedState {

    final DataType type;
    final NavigableMap<byte[], Count> counts = new TreeMap<>(Arrays::compareUnsigned);
    final DottedFields fields = new DottedFields();

    /** The state of a key that was never changed. */
    TypedState(DataType type) {
        this.type = Objects.requireNonNull(type, "type");
    }

    /** As {@link #of(DataType, List)}, and also right for counts of this key that an earlier release has folded in several rings. */
    static TypedState of(byte[] key, DataType type, List<byte[]> siblings) {
        return siblings.size() <= 1 ? of(type, siblings) : merged(type, siblings, new OldFolds(Token.of(key))::join);
    }

    /**
     * The merge of siblings; the state of a key that was never changed when there are none.
     *
     * @throws IllegalArgumentException when one is no state of this type
     */
    public static TypedState of(DataType type, List<byte[]> siblings) {
        return merged(type, siblings, Count::join);
    }

    private static TypedState merged(DataType type, List<byte[]> siblings, BiConsumer<Count, Count> joinCounts) {
        // A join visits every field of its target, so the small siblings of a large state are joined with each other
        // first.
        PriorityQueue<Sized> parts = new PriorityQueue<>(Comparator.comparingLong(Sized::bytes));
        for (byte[] sibling : siblings) {
            TypedState state = StateCodec.decode(sibling);
            if (state.type != type) {
                throw new IllegalArgumentException("a " + state.type);
            }
            parts.add(new Sized(state, sibling.length));
        }
        while (parts.size() > 1) {
            Sized smaller = parts.remove();
            Sized larger = parts.remove();
            larger.state().join(smaller.state(), joinCounts);
            parts.add(new Sized(larger.state(), larger.bytes() + smaller.bytes()));
        }
        return parts.isEmpty() ? new TypedState(type) : parts.remove().state();
    }

    private record Sized(TypedState state, long bytes) {}

    /** Takes over all that the other has seen. */
    void join(TypedState other) {
        join(other, Count::join);
    }

    void join(TypedState other, BiConsumer<Count, Count> joinCounts) {
        other.counts.forEach((field, count) -> joinCounts.accept(countOf(field), count));
        fields.join(other.fields);
    }

    /** The count of a field, to be changed. */
    Count countOf(byte[] field) {
        return counts.computeIfAbsent(field, ignored -> new Count());
    }

    /** The fields that are there, in the order of their unsigned bytes. */
    public List<Field> view() {
        List<Field> found = new ArrayList<>();
        for (byte[] name : names()) {
            Count count = counts.get(name);
            List<byte[]> values =
                    fields.valuesOf(name).values().stream().map(byte[]::clone).toList();
            if (!values.isEmpty() || count != null && count.isLive()) {
                found.add(new Field(name.clone(), values, count == null ? 0 : count.sum()));
            }
        }
        return found;
    }

    /** The names of all fields that it knows of, also of those that were reset. */
    Set<byte[]> names() {
        Set<byte[]> names = new TreeSet<>(Arrays::compareUnsigned);
        names.addAll(counts.keySet());
        names.addAll(fields.fields.keySet());
        return names;
    }
}
