package io.annulus.benchmarks.interfaces;

import io.annulus.rig.options.Options;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** The command line; see {@link #USAGE}. */
record InterfaceOptions(
        Pattern rows, List<Integer> sizes, List<Integer> callers, Duration turn, Duration warmUp, int rounds) {

    static final String USAGE = """
            usage: benchmarks/interfaces [OPTION]...
            Times each interface against the plain Keyspace call that does the same work, on three nodes.

              --rows REGEX    Only the rows whose name contains a match, in any case, such as 'jcache|redis get'. Default: all.
              --sizes LIST    Bytes of a value, 1 to 1000000. Default: 100,100000.
              --callers LIST  Numbers of calling threads, 1 to 256. Default: 1,16.
              --seconds S     Length of a turn, 0.001 to 999. Default: 0.25.
              --warm-up S     Seconds after which no further warm-up round starts, 0 to 3600. Default: 180.
              --rounds N      Measured pairs of turns for each row, 1 to 1000. Default: 6.

            Exits with 1 if a call fails or returns a wrong result. ANNULUS_HEAP sets the heap of the nodes and callers; the default is 2304m.
            """;

    static InterfaceOptions parse(List<String> words) {
        Options given = Options.parse(USAGE, words);
        return new InterfaceOptions(
                patternOf(given.text("--rows").orElse("")),
                given.numbers("--sizes", List.of(100, 100_000), 1, 1_000_000),
                given.numbers("--callers", List.of(1, 16), 1, 256),
                durationOf(given.text("--seconds").orElse("0.25")),
                Duration.ofSeconds(given.number("--warm-up", 180, 0, 3_600)),
                given.number("--rounds", 6, 1, 1_000));
    }

    /** The rows to run under a load. Those without a value run only with the first size. */
    List<Row> select(List<Row> all, Load load) {
        List<Row> matching = all.stream()
                .filter(row -> rows.matcher(row.call().name()).find())
                .toList();
        if (matching.isEmpty()) {
            String names = all.stream().map(row -> row.call().name()).collect(Collectors.joining(", "));
            throw Options.invalid("--rows", rows.pattern(), "a match in one of " + names);
        }
        return matching.stream()
                .filter(row -> row.hasValue() || load.valueBytes() == sizes.getFirst())
                .toList();
    }

    private static Pattern patternOf(String text) {
        try {
            return Pattern.compile(text, Pattern.CASE_INSENSITIVE);
        } catch (PatternSyntaxException e) {
            throw Options.invalid("--rows", text, "a regular expression (" + e.getDescription() + ")");
        }
    }

    private static Duration durationOf(String text) {
        if (!text.matches("\\d{1,3}(\\.\\d{1,3})?") || Double.parseDouble(text) == 0) {
            throw Options.invalid("--seconds", text, "a number from 0.001 to 999, with at most three decimals");
        }
        return Duration.parse("PT" + text + "S");
    }
}
