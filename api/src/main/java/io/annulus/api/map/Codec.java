package io.annulus.api.map;

import java.util.function.Function;

/**
 * Converts keys or values to bytes and back. Equal keys must give equal bytes. It is called on any thread, with {@link #classLoader} as the
 * context class loader.
 *
 * @param <T> the converted type
 */
public interface Codec<T> {
    byte[] encode(T value);

    /** @throws IllegalArgumentException if the bytes are not of this codec */
    T decode(byte[] bytes);

    /** The loader that knows the converted classes; by default that of the codec. */
    default ClassLoader classLoader() {
        return getClass().getClassLoader();
    }

    /** A codec of two functions. */
    static <T> Codec<T> of(Function<? super T, byte[]> encoder, Function<byte[], ? extends T> decoder) {
        return new Codec<>() {
            @Override
            public byte[] encode(T value) {
                return encoder.apply(value);
            }

            @Override
            public T decode(byte[] bytes) {
                return decoder.apply(bytes);
            }

            @Override
            public ClassLoader classLoader() {
                return decoder.getClass().getClassLoader();
            }
        };
    }
}
