package io.annulus.support.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The environment variables and system properties that override settings in Karaf. Karaf itself applies one only to a key that the file has.
 * This class applies it to every declared key, with Karaf's names and syntax.
 *
 * @param variables gives system properties by name, and environment variables as {@code env:NAME}
 */
public record Environment(Function<String, Optional<String>> variables) {

    /** A system property for a Karaf that inherits the environment of another node. Variables then add no keys. */
    public static final String INHERITED = "annulus.environment.inherited";

    /**
     * A variable that sets a key.
     *
     * @param name of the environment variable or system property
     * @param key as the configuration spells it, or else as it is declared
     * @param shadowed the value without the variable, if the configuration lacks the key; earlier releases ran with that value
     */
    public record Variable(String name, String key, String value, Optional<String> shadowed) {}

    /**
     * The values in effect.
     *
     * @param name the configuration's PID, or its file's name without {@code .cfg}
     */
    public Values apply(Schema schema, String name, ConfigFile file, Map<String, ?> properties) {
        String pid = schema.isFactory() ? name.replaceFirst("[~-]", "~") : schema.pid();
        Values values = Values.of(schema, file, properties);
        for (Setting<?> setting : schema.settings()) {
            Optional<Variable> variable = find(pid, setting, values, properties);
            if (variable.isPresent()) {
                values = values.with(setting, variable.get());
            }
        }
        return values;
    }

    /** The environment variable that stands for a system property. */
    public static String nameOf(String property) {
        return property.toUpperCase(Locale.ROOT).replaceAll("[.~-]", "_");
    }

    private Optional<Variable> find(String pid, Setting<?> setting, Values values, Map<String, ?> properties) {
        List<String> spellings = new ArrayList<>(properties.keySet());
        spellings.removeIf(key -> !values.schema().find(key).equals(Optional.of(setting)));
        if (variables.apply(INHERITED).isEmpty()) {
            spellings.addAll(List.of(setting.key(), setting.key().replaceAll("(?=[A-Z])", ".")));
        }
        for (String key : spellings) {
            String property = pid + "." + key;
            Optional<String> name = Stream.of("env:" + nameOf(property), property)
                    .filter(each -> variables.apply(each).isPresent())
                    .findFirst();
            if (name.isPresent()) {
                String shown = name.get().replaceFirst("^env:", "");
                String value = resolved(key, variables.apply(name.get()).orElseThrow(), properties);
                return Optional.of(
                        properties.containsKey(key)
                                ? new Variable(shown, key, value, Optional.empty())
                                : new Variable(shown, setting.key(), value, Optional.of(values.text(setting))));
            }
        }
        return Optional.empty();
    }

    private String resolved(String key, String text, Map<String, ?> properties) {
        if (text.contains("$[") && properties.containsKey(key)) {
            // Only Karaf can resolve such a placeholder, and it has.
            return Values.flatten(properties.get(key));
        }
        Map<String, ConfigFile.Entry> entries = new LinkedHashMap<>();
        properties.forEach((each, value) -> entries.put(each, entry(Values.flatten(value))));
        // Karaf takes a value in square brackets as a list.
        String list = text.replaceFirst("(?s)^\\[(.*)]$", "$1");
        return new Variables(entries, variables).in(key, entry(list)).value().trim();
    }

    private static ConfigFile.Entry entry(String text) {
        return new ConfigFile.Entry(0, List.of(), List.of(), text, text, List.of());
    }
}
