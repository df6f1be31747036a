package io.annulus.benchmarks.harness;

import java.util.Locale;

/** Prints a row of the table of {@code benchmarks/scale}, {@code benchmarks/transport} or {@code benchmarks/regions}. */
public final class ScaleRow {
    private ScaleRow() {}

    /** Returns {@code isMet}. */
    public static boolean print(String what, String goal, boolean isMet, String resultFormat, Object... values) {
        return printPlain("Real: " + what, goal, isMet, resultFormat, values);
    }

    /** The same for a table without simulated rows. */
    public static boolean printPlain(String what, String goal, boolean isMet, String resultFormat, Object... values) {
        System.out.println("| " + what + " | " + goal + " | " + String.format(Locale.ROOT, resultFormat, values)
                + (isMet ? " |" : " **missed** |"));
        return isMet;
    }
}
