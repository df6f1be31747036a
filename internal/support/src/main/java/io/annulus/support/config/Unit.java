package io.annulus.support.config;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The unit of a number without a suffix. Configuration files and commands read all numbers through it. */
public enum Unit {
    COUNT(Scale.NONE, 1, "a whole number"),
    PERCENT(Scale.PERCENT, 1, "a percentage such as 5 or 5%"),
    BYTES(Scale.SIZE, 1, "a size such as 4096, 512KiB or 64MB"),
    BYTES_PER_SECOND(Scale.SIZE, 1, "a rate such as 65536, 16MB or 16MiB/s"),
    MILLIS(Scale.TIME, 1, "a duration such as 250 (milliseconds), 30s or 5m"),
    SECONDS(Scale.TIME, 1_000, "a duration such as 90 (seconds), 5m or 2h"),
    HOURS(Scale.TIME, 3_600_000, "a duration such as 48 (hours) or 10d");

    private static final int MAX_LENGTH = 64;

    /** Read but never printed, because ranges are easier to compare in days. */
    private static final Suffix WEEK = new Suffix(7 * 86_400_000, "w week weeks");

    private static final Pattern NUMBER = Pattern.compile("([+-]?)(\\d[\\d_,' ]*?)(\\.\\d+)? *([a-z%][a-z/ ]*)?");
    private static final Pattern DIGITS = Pattern.compile("\\d+(_\\d+)*|\\d{1,3}([,' ]\\d{3})+");

    /** The first name is the one that is printed. */
    private record Suffix(long factor, List<String> names) {

        Suffix(long factor, String names) {
            this(factor, List.of(names.split(" ")));
        }
    }

    /** Suffixes, the largest first. */
    private static final class Scale {

        static final List<Suffix> NONE = List.of();
        static final List<Suffix> PERCENT = List.of(new Suffix(1, "% percent"));
        static final List<Suffix> SIZE = List.of(
                new Suffix(1L << 50, "PiB pb pi p"),
                new Suffix(1L << 40, "TiB tb ti t"),
                new Suffix(1L << 30, "GiB gb gi g"),
                new Suffix(1L << 20, "MiB mb mi m"),
                new Suffix(1L << 10, "KiB kb ki k"),
                new Suffix(1, "bytes byte b"));
        static final List<Suffix> TIME = List.of(
                new Suffix(86_400_000, "d day days"),
                new Suffix(3_600_000, "h hr hrs hour hours"),
                new Suffix(60_000, "min m mins minute minutes"),
                new Suffix(1_000, "s sec secs second seconds"),
                new Suffix(1, "ms msec millis millisecond milliseconds"));
    }

    private final List<Suffix> suffixes;
    private final long factor;
    private final String example;

    Unit(List<Suffix> suffixes, long factor, String example) {
        this.suffixes = suffixes;
        this.factor = factor;
        this.example = example;
    }

    /**
     * Reads a number with an optional suffix in any letter case. Sizes count in powers of 1024, so 1MB is 1MiB.
     *
     * @throws IllegalArgumentException if the text is no whole number of this unit, or could mean two numbers
     */
    public long parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw invalid(text, "is not " + example);
        }
        Matcher parts = NUMBER.matcher(Texts.strip(text).replaceAll("\\h", " ").toLowerCase(Locale.ROOT));
        if (!parts.matches() || !DIGITS.matcher(parts.group(2).strip()).matches()) {
            throw invalid(text, "is not " + example);
        }
        String digits = parts.group(2);
        String fraction = parts.group(3) == null ? "" : parts.group(3);
        String suffix = parts.group(4) == null ? "" : parts.group(4).replace(" ", "");
        // Depending on the writer's country, 1.000 is one or a thousand, and 1,500 MB is 1.5 or 1500 MB.
        boolean mayBeGrouped = fraction.length() == ".000".length() && !digits.equals("0");
        if (mayBeGrouped || digits.contains(",") && !suffix.isEmpty()) {
            throw invalid(text, "is ambiguous: the separator could mark decimals or thousands");
        }
        BigDecimal number = new BigDecimal(parts.group(1) + digits.replaceAll("\\D", "") + fraction);
        BigDecimal[] result = number.multiply(BigDecimal.valueOf(factorOf(suffix, text)))
                .divideAndRemainder(BigDecimal.valueOf(factor));
        // Nobody means the last fraction of a byte in 1.3GB.
        if (result[1].signum() != 0 && (suffixes != Scale.SIZE || result[0].signum() == 0 || suffix.isEmpty())) {
            throw invalid(text, this == COUNT ? "is not a whole number" : "is not a multiple of " + format(1));
        }
        if (result[0].toBigInteger().bitLength() >= Long.SIZE) {
            throw invalid(text, "is too large");
        }
        return result[0].longValue();
    }

    private long factorOf(String suffix, String text) {
        String name = this == BYTES_PER_SECOND ? suffix.replaceFirst("/s(ec|econd)?$", "") : suffix;
        if (name.isEmpty()) {
            return factor;
        }
        if (suffixes == Scale.TIME && WEEK.names().contains(name)) {
            return WEEK.factor();
        }
        return suffixes.stream()
                .filter(known -> known.names().stream().anyMatch(name::equalsIgnoreCase))
                .findFirst()
                .orElseThrow(() -> invalid(text, "is not " + example))
                .factor();
    }

    /** Writes a value exactly, with the largest suffix that divides it. {@link #parse} reads the result. */
    public String format(long value) {
        for (Suffix suffix : suffixes) {
            long step = suffix.factor() / factor;
            if (value != 0 && step > 0 && value % step == 0) {
                return value / step + " " + suffix.names().get(0) + (this == BYTES_PER_SECOND ? "/s" : "");
            }
        }
        return Long.toString(value);
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException("'" + text + "' " + reason);
    }
}
