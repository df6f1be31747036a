package io.annulus.rig.sim;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/** Keys and values that are the same in every run. */
public final class TestData {

    private TestData() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The values as sorted text. */
    public static List<String> texts(List<byte[]> values) {
        return values.stream()
                .map(value -> new String(value, StandardCharsets.UTF_8))
                .sorted()
                .toList();
    }

    /** A key of 16 bytes that ends with the number. */
    public static byte[] key(long number) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(Long.BYTES, number).array();
    }

    /** Bytes that do not compress. */
    public static byte[] value(long number, int bytes) {
        byte[] value = new byte[bytes];
        new Random(number).nextBytes(value);
        return value;
    }
}
