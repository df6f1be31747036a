package io.annulus.api.version;

import java.util.Objects;

/**
 * One live value in a record.
 *
 * @param dot name of its version
 * @param timestamp hybrid timestamp at which it was written
 * @param expiryMillis wall milliseconds after which it is hidden, 0 for never
 * @param value the bytes; handed over, not copied
 * @param isPassedOver whether it has lost to a later overwrite that did not see it
 */
public record Versioned(Dot dot, long timestamp, long expiryMillis, byte[] value, boolean isPassedOver) {

    public Versioned(Dot dot, long timestamp, long expiryMillis, byte[] value) {
        this(dot, timestamp, expiryMillis, value, false);
    }

    public Versioned {
        Objects.requireNonNull(dot, "dot");
        Objects.requireNonNull(value, "value");
    }
}
