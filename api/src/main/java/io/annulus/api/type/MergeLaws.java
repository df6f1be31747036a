package io.annulus.api.type;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Checks with random values that a merge function is deterministic, commutative, associative and idempotent, byte by byte. The store does
 * so when the function is registered; call it in your own tests too. Thread-safe.
 */
public final class MergeLaws {

    private static final int CASES = 200;

    private final MergeFunction function;
    private final SplittableRandom random;

    private MergeLaws(MergeFunction function, long seed) {
        this.function = function;
        this.random = new SplittableRandom(seed);
    }

    /**
     * Checks a function with 200 triples of its samples.
     *
     * @throws IllegalArgumentException when it breaks a law; the message has the values in hexadecimal
     */
    public static void check(MergeFunction function) {
        check(function, 1, CASES);
    }

    /**
     * Checks a function.
     *
     * @param seed of the random values
     * @param cases how many triples of its samples to try
     * @throws IllegalArgumentException when it breaks a law; the message has the values in hexadecimal
     */
    public static void check(MergeFunction function, long seed, int cases) {
        MergeLaws laws = new MergeLaws(function, seed);
        for (int i = 0; i < cases; i++) {
            laws.checkNext();
        }
    }

    private void checkNext() {
        byte[] a = function.sample(random);
        byte[] b = function.sample(random);
        byte[] c = function.sample(random);
        byte[][] values = {a.clone(), b.clone(), c.clone()};
        byte[] merged = merge(a, b);
        require("deterministic", merged, () -> merge(a, b), values);
        require("commutative", merged, () -> merge(b, a), values);
        require("idempotent", merged, () -> merge(merged, b), values);
        require("idempotent", merged, () -> merge(merged, merged), values);
        require("associative", merge(merged, c), () -> merge(a, merge(b, c)), values);
        if (!Arrays.deepEquals(values, new byte[][] {a, b, c})) {
            throw new IllegalArgumentException("Merge function '" + function.name()
                    + "' modifies its arguments. It must return its result in a new array.");
        }
    }

    private byte[] merge(byte[] left, byte[] right) {
        return function.merge(left, right);
    }

    private void require(String law, byte[] expected, Supplier<byte[]> other, byte[][] values) {
        byte[] found = other.get();
        if (!Arrays.equals(expected, found)) {
            HexFormat hex = HexFormat.of();
            throw new IllegalArgumentException(
                    "Merge function '" + function.name() + "' is not " + law + ": " + hex.formatHex(expected)
                            + " differs from " + hex.formatHex(found) + " for a = " + hex.formatHex(values[0])
                            + ", b = " + hex.formatHex(values[1]) + ", c = " + hex.formatHex(values[2]) + ".");
        }
    }
}
