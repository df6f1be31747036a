package io.annulus.api.type;

import java.util.List;
import java.util.Objects;

/**
 * One field of a CRDT.
 *
 * @param name its name
 * @param values its values: several when they were put concurrently, none when it has only a count
 * @param count the sum of its increments, 0 when there were none
 */
public record Field(byte[] name, List<byte[]> values, long count) {

    public Field {
        Objects.requireNonNull(name, "name");
        values = List.copyOf(values);
    }
}
