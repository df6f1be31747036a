package io.annulus.benchmarks.harness;

import java.util.Locale;

/** Prints a row of the table of {@code benchmarks/scale} or {@code benchmarks/regions}. */
public final class ScaleRow {
    private ScaleRow() {}

    /** Returns {@code isMet}. */
    public static boolean print(String what, String goal, boolean isMet, String resultFormat, Object... values) {
        System.out.println("| Real: " + what + " | " + goal + " | " + String.format(Locale.ROOT, resultFormat, values)
                + (isMet ? " |" : " **missed** |"));
        return isMet;
    }
}
