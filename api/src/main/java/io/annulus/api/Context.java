package io.annulus.api;

import io.annulus.internal.PriorRead;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

/**
 * A causal context: the versions of one key that a client has seen. Every result has one; pass it to a put or delete to replace those
 * versions. It is opaque, so store it as bytes or text and never edit it. Immutable.
 */
public final class Context {

    /** The empty context, which a key has before its first write. In a causal keyspace a put with it replaces nothing, and adds a sibling. */
    public static final Context NONE = new Context(new byte[0]);

    /**
     * Stands for whatever the key holds.
     *
     * @see WriteOptions#overwriting
     */
    public static final Context CURRENT = new Context(new byte[] {3});

    /** The context of options that were given none. It is {@link #CURRENT}, except for a put in a keyspace with a merge function, where it is {@link #NONE}. */
    public static final Context DEFAULT = new Context(new byte[] {4});

    private final byte[] bytes;

    private Context(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Restores a context from {@link #toBytes()}. The bytes are copied, and validated when the context is used. */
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

    /** Whether this is the empty context. */
    public boolean isNone() {
        return bytes.length == 0;
    }

    boolean isOverwriting() {
        return equals(DEFAULT) || equals(CURRENT) || bytes.length > 0 && bytes[0] == PriorRead.MARK;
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
