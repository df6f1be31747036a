package io.annulus.crdt;

import io.annulus.api.version.Dot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.TreeMap;

/**
 * Who one node is to one key in one life: gives names to what it writes there. A number is taken back only when the write that used it
 * was certainly not applied, so no name stands for two things. Confined to one batch at a time.
 */
final class Writer {

    /** So few numbers above a gap that it hardly costs room, and so many that it is not a passing one. */
    private static final int MOST_GAPPED = 16;

    /** A writer may number this many more fields than the state has. */
    private static final int MOST_SPARE_FIELDS = 1024;

    final long id;
    private final TreeMap<byte[], Long> increments = new TreeMap<>(Arrays::compareUnsigned);
    private long dots;

    /** A writer that has written nothing. */
    Writer(long id) {
        this.id = id;
    }

    /** The same, to go on from here independently. */
    Writer copy() {
        Writer copy = new Writer(id);
        copy.dots = dots;
        copy.increments.putAll(increments);
        return copy;
    }

    /** A copy that can write only one field. */
    Writer copyFor(byte[] field) {
        Writer copy = new Writer(id);
        copy.dots = dots;
        copy.increments.putAll(increments.subMap(field, true, field, true));
        return copy;
    }

    /** The id, the number of dots, and the number of increments of each field. */
    byte[] encode() {
        int fieldBytes = increments.keySet().stream()
                .mapToInt(field -> Integer.BYTES + field.length + Long.BYTES)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + fieldBytes)
                .putLong(id)
                .putLong(dots)
                .putInt(increments.size());
        increments.forEach(
                (field, number) -> out.putInt(field.length).put(field).putLong(number));
        return out.array();
    }

    static Writer decode(ByteBuffer in) {
        Writer writer = new Writer(in.getLong());
        writer.dots = in.getLong();
        for (int left = in.getInt(); left > 0; left--) {
            byte[] field = new byte[in.getInt()];
            in.get(field);
            writer.increments.put(field, in.getLong());
        }
        return writer;
    }

    /** The number of fields whose increments it numbers. */
    int fields() {
        return increments.size();
    }

    Dot nextDot() {
        return new Dot(id, ++dots);
    }

    /** Number of the next increment of a field. */
    long nextIncrement(byte[] field) {
        return increments.merge(field, 1L, Long::sum);
    }

    /**
     * Whether this had better write under another name: what it wrote before is gone from the state, as after a delete of the whole key,
     * and each further name would be remembered by itself.
     */
    boolean isStranded(TypedState state, byte[] field) {
        Count count = state.counts.get(field);
        return state.fields.seen.gapped(id) >= MOST_GAPPED
                || count != null && count.counted.gapped(id) >= MOST_GAPPED
                || increments.size() >= state.counts.size() + MOST_SPARE_FIELDS;
    }
}
