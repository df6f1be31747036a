package io.annulus.api;

import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

/**
 * What a client has seen of one key: comes with each answer, and goes back with a put or delete to say what that replaces.
 * Opaque; keep it as bytes or text, and never edit it. Immutable.
 */
public final class Context {

    /** The context of a client that has seen nothing: a put with it is blind. */
    public static final Context NONE = new Context(new byte[0]);

    /**
     * Stands for everything that a quorum holds when the write begins.
     *
     * @see WriteOptions#overwriting
     */
    public static final Context CURRENT = new Context(new byte[] {3});

    private final byte[] bytes;

    /** Read and set only through {@code io.annulus.spi.version.StampedContexts}. It is not part of the bytes, the text or equality. */
    private final long timestamp;

    private Context(byte[] bytes) {
        this(bytes, 0);
    }

    private Context(byte[] bytes, long timestamp) {
        this.bytes = bytes;
        this.timestamp = timestamp;
    }

    /** A context from bytes of {@link #toBytes()}; they are copied, and checked when the context is used. */
    public static Context of(byte[] bytes) {
        Objects.requireNonNull(bytes, "bytes");
        return bytes.length == 0 ? NONE : new Context(bytes.clone());
    }

    /**
     * A context from the text of {@link #toString()}.
     *
     * @throws IllegalArgumentException when it is not URL-safe base64
     */
    public static Context parse(String text) {
        try {
            return of(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Context '" + text + "' is malformed. Copy it unchanged from the result of a read or write.", e);
        }
    }

    /** Whether this is the context of a client that has seen nothing. */
    public boolean isNone() {
        return bytes.length == 0;
    }

    /** A copy of the bytes. */
    public byte[] toBytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Context that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** URL-safe base64 without padding. */
    @Override
    public String toString() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
