package io.annulus.replication.keyspace;

import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import io.annulus.crdt.TypedReads;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.List;

/** Decodes what reads of a keyspace's CRDTs have found, and keeps the last large one, because its next read often finds the same bytes. Any thread. */
final class LastReading {

    private static final int LARGE_BYTES = 4_096;

    private record Encoded(ByteBuffer key, DataType type, List<ByteBuffer> siblings) {}

    private record Decoded(Encoded from, List<Field> fields) {}

    /** Replaced by any reader. Soft, because a node may have thousands of keyspaces. */
    private volatile SoftReference<Decoded> last = new SoftReference<>(null);

    /** As {@link TypedReads#reading}. The arguments must not be modified afterwards. */
    Reading<List<Field>> of(byte[] key, DataType type, ReadResult read) {
        List<Sibling> siblings = read instanceof ReadResult.Found found ? found.siblings() : List.of();
        if (siblings.stream().mapToLong(sibling -> sibling.value().length).sum() < LARGE_BYTES) {
            return TypedReads.reading(key, type, read);
        }
        Encoded encoded = new Encoded(
                ByteBuffer.wrap(key),
                type,
                siblings.stream().map(Sibling::value).map(ByteBuffer::wrap).toList());
        Decoded decoded = last.get();
        if (decoded == null || !decoded.from().equals(encoded)) {
            decoded = new Decoded(encoded, TypedReads.reading(key, type, read).value());
            last = new SoftReference<>(decoded);
        }
        return new Reading<>(decoded.fields().stream().map(LastReading::copy).toList(), read.receipt());
    }

    /** Returned arrays belong to the caller. */
    private static Field copy(Field field) {
        byte[][] values = field.values().toArray(byte[][]::new);
        for (int i = 0; i < values.length; i++) {
            values[i] = values[i].clone();
        }
        return new Field(field.name().clone(), List.of(values), field.count());
    }
}
