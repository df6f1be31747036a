package io.annulus.benchmarks.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.ReadResult;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;

/** A key and its value, as text and as the bytes of that text, so that no conversion of the benchmark's own is timed. Immutable by convention. */
record Entry(String key, String value, byte[] keyBytes, byte[] valueBytes) {

    /** An entry with a value of random ASCII characters, which depends only on the key. */
    static Entry of(String key, int sizeBytes) {
        byte[] noise = new byte[sizeBytes];
        new Random(key.hashCode()).nextBytes(noise);
        String value = Base64.getEncoder().encodeToString(noise).substring(0, sizeBytes);
        return new Entry(key, value, key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    /** Entries in the order of their keys. */
    static List<Entry> numbered(String prefix, int count, int sizeBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> of(String.format(Locale.ROOT, "%s-%04d", prefix, i), sizeBytes))
                .toList();
    }

    void expect(String found) {
        Checks.require(value.equals(found), key);
    }

    void expect(byte[] found) {
        Checks.require(Arrays.equals(valueBytes, found), key);
    }

    void expect(ReadResult found) {
        expect(found.value().orElse(null));
    }
}
