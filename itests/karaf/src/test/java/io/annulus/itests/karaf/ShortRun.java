package io.annulus.itests.karaf;

import org.ops4j.pax.exam.CoreOptions;
import org.ops4j.pax.exam.Option;

/** A Karaf of a test ends before the optimizing compiler has paid for itself. */
public final class ShortRun {
    public static final String FLAG = "-XX:TieredStopAtLevel=1";

    static final String FLAGS =
            FLAG + " -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages";

    private ShortRun() {}

    public static Option option() {
        return CoreOptions.vmOptions(FLAGS.split(" "));
    }
}
