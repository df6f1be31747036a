package io.annulus.benchmarks.harness;

import io.annulus.rig.process.ChildProcess;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The labels and numbers of one measurement, stored as one line of flat JSON. One thread. */
public final class Result {

    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":(?:\"([^\"]*)\"|([^,}]+))");

    private final Map<String, String> labels = new LinkedHashMap<>();
    private final Map<String, Double> numbers = new LinkedHashMap<>();

    /** Sends the words to a child as one request, and waits for its result. */
    public static Result ask(ChildProcess child, Duration limit, Object... words)
            throws IOException, InterruptedException {
        child.request(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        return parse(child.awaitReply(limit));
    }

    /** Reads what {@link #toJson} returned. */
    public static Result parse(String line) {
        Result result = new Result();
        Matcher field = FIELD.matcher(line);
        while (field.find()) {
            if (field.group(2) == null) {
                result.put(field.group(1), Double.parseDouble(field.group(3)));
            } else {
                result.put(field.group(1), field.group(2));
            }
        }
        return result;
    }

    /** Sets a label. Characters that JSON would have to escape become spaces. */
    public Result put(String name, String label) {
        labels.put(name, label.replaceAll("[\"\\\\\\p{Cntrl}]", " "));
        return this;
    }

    /** Sets a number, unless it is infinite or NaN, as a cost per operation is when no operation finished. */
    public Result put(String name, double number) {
        if (Double.isFinite(number)) {
            numbers.put(name, number);
        }
        return this;
    }

    /** A label, or the empty string if it is missing. */
    public String label(String name) {
        return labels.getOrDefault(name, "");
    }

    /** A number, or NaN if it is missing. */
    public double number(String name) {
        return numbers.getOrDefault(name, Double.NaN);
    }

    /** A whole number. Throws if it is missing. */
    public long whole(String name) {
        return Objects.requireNonNull(numbers.get(name), name).longValue();
    }

    public void appendTo(Path file) throws IOException {
        Files.writeString(file, toJson() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    public String toJson() {
        StringJoiner json = new StringJoiner(",", "{", "}");
        labels.forEach((name, label) -> json.add("\"" + name + "\":\"" + label + "\""));
        numbers.forEach((name, number) -> json.add("\"" + name + "\":" + plain(number)));
        return json.toString();
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number)
                .setScale(3, RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString();
    }
}
