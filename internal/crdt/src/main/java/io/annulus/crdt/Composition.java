package io.annulus.crdt;

import io.annulus.api.type.Change;
import io.annulus.api.type.Change.Add;
import io.annulus.api.type.Change.AddOnce;
import io.annulus.api.type.Change.Put;
import io.annulus.api.type.Change.Remove;
import io.annulus.api.version.Dot;
import java.util.Arrays;
import java.util.List;

/**
 * Changes on top of a state: makes the next state, and beside it the <em>delta</em>, which joined with any other state has the
 * same effect. Confined to one batch.
 */
final class Composition {

    final TypedState state;
    final TypedState delta;
    private final long spareId;
    private Writer writer;

    /**
     * Begins.
     *
     * @param state what was read; it is changed
     * @param writer names what is written; it is changed
     * @param spareId who writes if that writer had better not, drawn for this composition
     */
    Composition(TypedState state, Writer writer, long spareId) {
        this.state = state;
        this.delta = new TypedState(state.type);
        this.writer = writer;
        this.spareId = spareId;
    }

    /** Who writes from now on. */
    Writer writer() {
        return writer;
    }

    /** Carries out changes in their order; increments of a field that follow each other become one. */
    void apply(List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i) instanceof Add first) {
                long sum = first.delta();
                while (i + 1 < changes.size()
                        && changes.get(i + 1) instanceof Add next
                        && Arrays.equals(next.field(), first.field())) {
                    sum += next.delta();
                    i++;
                }
                add(first.field(), sum);
            } else {
                apply(changes.get(i));
            }
        }
    }

    /** By how many bytes a change of one field would grow the encoded state; tried on a copy of that field, so nothing changes. */
    long growthBy(Change change, byte[] field) {
        TypedState part = new TypedState(state.type);
        state.fields.valuesOf(field).forEach((dot, value) -> part.fields.put(field, dot, value));
        part.fields.seen.join(state.fields.seen);
        if (state.counts.containsKey(field)) {
            part.countOf(field).join(state.counts.get(field));
        }
        int otherCounts = state.counts.size() - part.counts.size();
        int otherFields = state.fields.fields.size() - part.fields.fields.size();
        long before = StateCodec.bytesAmong(part, otherCounts, otherFields);
        Writer trial = writer.isStranded(state, field) ? new Writer(spareId) : writer.copyFor(field);
        new Composition(part, trial, spareId).apply(change);
        return StateCodec.bytesAmong(part, otherCounts, otherFields) - before;
    }

    private void apply(Change change) {
        if (change instanceof Put put) {
            put(put.field(), put.value());
        } else if (change instanceof Remove remove) {
            remove(remove.field());
        } else if (change instanceof AddOnce once) {
            add(
                    once.field(),
                    once.increment().writer(),
                    once.increment().sequence(),
                    once.increment().delta());
        } else {
            List.copyOf(state.names()).forEach(this::remove);
        }
    }

    private void put(byte[] field, byte[] value) {
        Dot dot = writerFor(field).nextDot();
        removeValues(field);
        // The state outlives the write, and callers may use their arrays again after it.
        byte[] ownField = field.clone();
        byte[] ownValue = value.clone();
        state.fields.put(ownField, dot, ownValue);
        delta.fields.put(ownField, dot, ownValue);
    }

    private void remove(byte[] field) {
        removeValues(field);
        Count count = state.counts.get(field);
        if (count != null) {
            count.reset();
            delta.countOf(field).join(count);
        }
    }

    private void removeValues(byte[] field) {
        List<Dot> gone = List.copyOf(state.fields.valuesOf(field).keySet());
        state.fields.remove(field, gone);
        delta.fields.remove(field, gone);
    }

    private void add(byte[] field, long sum) {
        Writer own = writerFor(field);
        add(field, own.id, own.nextIncrement(field), sum);
    }

    private void add(byte[] field, long who, long number, long sum) {
        state.countOf(field).counted.add(who, number, sum);
        delta.countOf(field).counted.add(who, number, sum);
    }

    private Writer writerFor(byte[] field) {
        if (writer.isStranded(state, field)) {
            writer = new Writer(spareId);
        }
        return writer;
    }
}
