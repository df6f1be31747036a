package io.annulus.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writers stay in a state for good, so a node takes a new one only when its old one is of no use. */
class WriterTest {
    private static final int FIELDS = 3_000;

    @Test
    void aMapWithManyCountsKeepsOneWriter() {
        TypedState state = new TypedState(DataType.MAP);
        Writer writer = new Writer(1);
        for (int i = 0; i < 3 * FIELDS; i++) {
            writer = increment(state, writer, i % FIELDS);
        }

        assertEquals(1, writer.id);
    }

    @Test
    void aWriterDoesNotGatherTheFieldsOfDeletedStates() {
        Writer writer = new Writer(1);
        for (int i = 0; i < FIELDS; i++) {
            writer = increment(new TypedState(DataType.MAP), writer, i);
        }

        assertEquals(FIELDS % 1_024, writer.fields());
    }

    private static Writer increment(TypedState state, Writer writer, int field) {
        Composition composition = new Composition(state, writer, writer.id + 1);
        composition.apply(List.of(
                new Change.Add(ByteBuffer.allocate(Integer.BYTES).putInt(field).array(), 1)));
        return composition.writer();
    }
}
