package io.annulus.exam;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Finds a Java that can run Karaf: that of the tests if it can, and else one that the distribution's {@code bin/find-java} selects. */
final class KarafJava {

    /** It has no security manager, which Karaf 4.4 needs. */
    private static final int FIRST_UNFIT = 24;

    private KarafJava() {}

    /** @throws IllegalStateException if there is none; the message lists the installed ones */
    static Path home() {
        if (Runtime.version().feature() < FIRST_UNFIT) {
            return Path.of(System.getProperty("java.home"));
        }
        try (InputStream script = KarafJava.class.getResourceAsStream("find-java")) {
            Process search = new ProcessBuilder("sh", "-c", new String(script.readAllBytes(), UTF_8))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(search.getInputStream().readAllBytes(), UTF_8).strip();
            if (search.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(output + " With Maven, you can also pass -Djvm=/path/to/bin/java.");
            }
            return Path.of(output);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot search for a Java from 17 to 23, which Karaf needs. Pass -Djvm=/path/to/bin/java to Maven.",
                    e);
        }
    }
}
