package io.annulus.api.map;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Codecs for common types. All but {@link #BYTES} store text, so the console can read and write their keys and values. */
public final class Codecs {
    /** Copies of the bytes. */
    public static final Codec<byte[]> BYTES = Codec.of(byte[]::clone, byte[]::clone);

    /** UTF-8. Malformed text is refused, not replaced. */
    public static final Codec<String> STRING = Codec.of(Codecs::utf8, Codecs::text);

    public static final Codec<Integer> INT = ofText(Integer::valueOf);
    public static final Codec<Long> LONG = ofText(Long::valueOf);
    public static final Codec<Double> DOUBLE = ofText(Double::valueOf);
    public static final Codec<java.util.UUID> UUID = ofText(java.util.UUID::fromString);

    private Codecs() {}

    private static <T> Codec<T> ofText(Function<String, T> parser) {
        return Codec.of(value -> utf8(value.toString()), bytes -> parser.apply(text(bytes)));
    }

    private static byte[] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw new IllegalArgumentException(
                    "The string has half of a surrogate pair, which UTF-8 cannot store. Use Codecs.BYTES for binary data.");
        }
        return bytes;
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "The " + bytes.length + " stored bytes are not UTF-8. Read them with the codec that wrote them.",
                    e);
        }
    }
}
