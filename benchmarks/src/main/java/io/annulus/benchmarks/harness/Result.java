package io.annulus.benchmarks.harness;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The labels and numbers of one measurement, stored as one line of flat JSON. One thread. */
public final class Result {

    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":(?:\"([^\"]*)\"|([^,}]+))");

    private final Map<String, String> labels = new LinkedHashMap<>();
    private final Map<String, Double> numbers = new LinkedHashMap<>();

    /** Reads a line that {@link #appendTo} wrote. */
    static Result parse(String line) {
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

    public void appendTo(Path file) throws IOException {
        Files.writeString(file, toLine(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    String toLine() {
        StringJoiner json = new StringJoiner(",", "{", "}\n");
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
