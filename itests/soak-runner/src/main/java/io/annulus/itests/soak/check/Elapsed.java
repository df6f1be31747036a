package io.annulus.itests.soak.check;

import java.util.Locale;

/** Writes a time since the start of a run, the same way on the console and on the page. */
public final class Elapsed {
    private Elapsed() {}

    public static String time(long millis) {
        return String.format(Locale.ROOT, "%d:%02d", millis / 60_000, millis / 1000 % 60);
    }
}
