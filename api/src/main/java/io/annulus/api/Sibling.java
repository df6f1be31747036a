package io.annulus.api;

import io.annulus.api.version.Dot;
import java.util.Objects;

/**
 * One of the concurrent values of a key.
 *
 * @param value the bytes, which the caller may keep or modify
 * @param dot its version id
 * @param writtenMillis the coordinator's wall time at the write, only for display
 */
public record Sibling(byte[] value, Dot dot, long writtenMillis) {

    public Sibling {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(dot, "dot");
    }
}
