package io.annulus.maps.codec;

import io.annulus.api.map.Codec;
import io.annulus.api.map.Codecs;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The codecs of one consumer's classes. Its mappers keep those classes, so no two bundles share one. Any thread. */
public final class DefaultCodecs {

    /** A key has at least one byte, and UTF-8 never has this one. */
    private static final byte[] EMPTY_KEY = {(byte) 0xFF};

    private record BuiltIn<B>(Class<B> type, Codec<B> codec) {
        <T> Codec<T> as(Class<T> same) {
            return Codec.of(value -> codec.encode(type.cast(value)), bytes -> same.cast(codec.decode(bytes)));
        }
    }

    private static final BuiltIn<String> STRING_KEYS = new BuiltIn<>(
            String.class,
            Codec.of(
                    key -> key.isEmpty() ? EMPTY_KEY.clone() : Codecs.STRING.encode(key),
                    bytes -> Arrays.equals(bytes, EMPTY_KEY) ? "" : Codecs.STRING.decode(bytes)));

    private static final List<BuiltIn<?>> BUILT_IN = List.of(
            new BuiltIn<>(String.class, Codecs.STRING),
            new BuiltIn<>(byte[].class, Codecs.BYTES),
            new BuiltIn<>(Integer.class, Codecs.INT),
            new BuiltIn<>(Long.class, Codecs.LONG),
            new BuiltIn<>(Double.class, Codecs.DOUBLE),
            new BuiltIn<>(UUID.class, Codecs.UUID));

    /** Made at the first use, because that takes a tenth of a second. Guarded by this. */
    private Optional<Mappers> mappers = Optional.empty();

    public <T> Codec<T> ofKeys(Class<T> type) {
        return type == String.class
                ? STRING_KEYS.as(type)
                : builtIn(type)
                        .orElseGet(() -> new FieldCodec<>(
                                type, mappers().keys(), mappers().fields()));
    }

    public <T> Codec<T> ofValues(Class<T> type) {
        return builtIn(type)
                .orElseGet(() ->
                        new FieldCodec<>(type, mappers().values(), mappers().fields()));
    }

    private static <T> Optional<Codec<T>> builtIn(Class<T> type) {
        if (type.isPrimitive()) {
            throw new IllegalArgumentException(
                    "A map cannot hold the primitive type " + type + ". Use its wrapper class, such as Long.class.");
        }
        return BUILT_IN.stream().filter(known -> known.type() == type).findAny().map(known -> known.as(type));
    }

    private synchronized Mappers mappers() {
        if (mappers.isEmpty()) {
            mappers = Optional.of(Mappers.create());
        }
        return mappers.get();
    }
}
