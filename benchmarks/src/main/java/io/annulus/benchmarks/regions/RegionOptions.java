package io.annulus.benchmarks.regions;

import io.annulus.rig.options.Options;
import java.util.List;

/**
 * The options of {@link RegionBenchmark}.
 *
 * @param isOnlyCut whether the other rows are skipped
 * @param keys the keys of the fill
 * @param cutSeconds the length of the cut
 * @param perSecond the rate of writes during the cut
 * @param percent above 0, the rate is instead this share of the measured capacity
 * @param warmSeconds how long that rate runs before the cut, if the other rows do not warm the JVMs
 */
record RegionOptions(boolean isOnlyCut, int keys, int cutSeconds, int perSecond, int percent, int warmSeconds) {

    /** @throws IllegalArgumentException if an option is unknown or out of range */
    static RegionOptions parse(List<String> words) {
        Options arguments =
                Options.parse("[--only-cut] [--keys N] [--seconds N] [--rate N] [--percent N] [--warm N]", words);
        if (arguments.has("--rate") && arguments.has("--percent")) {
            throw new IllegalArgumentException("--rate and --percent both set the rate of writes. Give one of them.");
        }
        return new RegionOptions(
                arguments.has("--only-cut"),
                arguments.number("--keys", 1_000_000, 1, 100_000_000),
                arguments.number("--seconds", 300, 0, 3_600),
                arguments.number("--rate", LinkedNode.PER_SECOND, 1, 100_000),
                arguments.number("--percent", 0, 1, 100),
                arguments.number("--warm", 60, 0, 3_600));
    }
}
