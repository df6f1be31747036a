package io.annulus.support.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces {@code ${name}}, {@code ${name:-default}} and {@code ${name:+alternative}} in the values of one file, as Karaf does. One thread. */
final class Variables {

    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^{}]*+)}");
    private static final Pattern OPERATOR = Pattern.compile(":(?=[-+])");

    /** Ends definitions that refer to each other. */
    private static final int MAX_REPLACEMENTS = 64;

    private final Map<String, ConfigFile.Entry> file;
    private final Function<String, Optional<String>> outside;
    private int insertedChars;

    Variables(Map<String, ConfigFile.Entry> file, Function<String, Optional<String>> outside) {
        this.file = file;
        this.outside = outside;
    }

    /** @throws IllegalArgumentException once the replacements of all calls together are larger than a file may be */
    ConfigFile.Entry in(String key, ConfigFile.Entry entry) {
        List<String> unset = new ArrayList<>();
        String value = entry.written();
        for (int i = 0; i < MAX_REPLACEMENTS; i++) {
            Matcher variable = INNERMOST.matcher(value);
            if (!variable.find()) {
                break;
            }
            String replacement = replacement(key, variable, unset);
            insertedChars += replacement.length();
            if (insertedChars > ConfigFile.MAX_BYTES) {
                throw new IllegalArgumentException("the variables expand to more than "
                        + Unit.BYTES.format(ConfigFile.MAX_BYTES) + ". Use fewer or shorter ones.");
            }
            value = value.substring(0, variable.start()) + replacement + value.substring(variable.end());
        }
        return entry.resolved(value, unset);
    }

    private String replacement(String key, Matcher variable, List<String> unset) {
        String[] parts = OPERATOR.split(variable.group(1), 2);
        String name = parts[0];
        Optional<String> value = Optional.ofNullable(name.equals(key) ? null : file.get(name))
                .map(ConfigFile.Entry::written)
                .or(() -> outside.apply(name));
        if (parts.length == 1) {
            if (value.isEmpty()) {
                unset.add(name);
            }
            return value.orElse("");
        }
        Optional<String> filled = value.filter(text -> !text.isEmpty());
        return parts[1].startsWith("-")
                ? filled.orElse(parts[1].substring(1))
                : filled.map(text -> parts[1].substring(1)).orElse("");
    }
}
