package io.annulus.support.config;

import io.annulus.support.config.keys.Schemas;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * All configurations of a node outside Karaf, as a program has set them or loaded them from files. Immutable.
 *
 * @param files by the name of the file without {@code .cfg}, in the order in which they were first set
 */
public record Configuration(Map<String, Values> files) {

    public static final Configuration EMPTY = new Configuration(Map.of());

    public Configuration {
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** The values of a file that exists once. */
    public Values values(Schema schema) {
        return Optional.ofNullable(files.get(schema.pid())).orElseGet(() -> Values.defaults(schema));
    }

    /** The files of a factory, by the NAME in their names. */
    public Map<String, Values> instances(Schema factory) {
        Map<String, Values> instances = new LinkedHashMap<>();
        files.forEach((name, values) -> {
            if (values.schema() == factory) {
                instances.put(factory.instance(name), values);
            }
        });
        return instances;
    }

    /** Replaces a whole file. */
    public Configuration with(String name, Values values) {
        Map<String, Values> changed = new LinkedHashMap<>(files);
        changed.put(name, values);
        return new Configuration(changed);
    }

    public Configuration without(Schema schema) {
        Map<String, Values> changed = new LinkedHashMap<>(files);
        changed.values().removeIf(values -> values.schema() == schema);
        return new Configuration(changed);
    }

    /**
     * Sets one value.
     *
     * @param key {@code FILE/KEY}, such as annulus.keyspace-carts/copies; for a file that exists once, the key is enough
     * @throws IllegalArgumentException if the key is unknown or the value is invalid
     */
    public Configuration with(String key, String value) {
        Objects.requireNonNull(value, () -> "value of " + key);
        int slash = key.indexOf('/');
        String name = slash < 0 ? fileOf(key) : key.substring(0, slash).replaceFirst("\\.cfg$", "");
        Schema schema = schemaOf(name);
        String word = key.substring(slash + 1);
        Setting<?> setting = schema.find(word).orElseThrow(() -> unknown("key of " + name, word, schema.keys()));
        Values changed = current(name, schema).with(setting, Texts.strip(value));
        changed.get(setting);
        return with(name, changed);
    }

    /**
     * Applies the keys that a file sets, and keeps the others.
     *
     * @throws IllegalArgumentException if nothing reads a file of that name, or the file cannot be read
     */
    public Configuration with(ConfigFile file) {
        Schema schema = schemaOf(file.pid());
        if (!file.errors().isEmpty()) {
            throw new IllegalArgumentException(String.join(" ", file.errors()));
        }
        Values values = Values.of(schema, file).over(current(file.pid(), schema));
        for (Setting<?> setting : schema.settings()) {
            values.get(setting);
        }
        return with(file.pid(), values);
    }

    /** Applies several files. */
    public Configuration with(List<ConfigFile> several) {
        Configuration result = this;
        for (ConfigFile file : several) {
            result = result.with(file);
        }
        return result;
    }

    private Values current(String name, Schema schema) {
        return Optional.ofNullable(files.get(name))
                .orElseGet(() -> Values.of(schema, ConfigFile.missing(name), Map.of()));
    }

    private static String fileOf(String key) {
        List<Schema> singles =
                Schemas.OF_A_NODE.stream().filter(schema -> !schema.isFactory()).toList();
        List<Schema> having =
                singles.stream().filter(schema -> schema.find(key).isPresent()).toList();
        if (having.size() == 1) {
            return having.get(0).pid();
        }
        Optional<Schema> any = Schemas.OF_A_NODE.stream()
                .filter(schema -> schema.find(key).isPresent())
                .findFirst();
        if (any.isPresent()) {
            throw new IllegalArgumentException("The key '" + key + "' needs the name of its file, as in "
                    + any.get().name("NAME") + "/" + key + ".");
        }
        throw unknown(
                "key",
                key,
                singles.stream().map(Schema::keys).flatMap(List::stream).toList());
    }

    private static Schema schemaOf(String name) {
        Function<Schema, String> shown = schema -> schema.name("NAME");
        return Schemas.of(name)
                .orElseThrow(() -> unknown(
                        "configuration", name, Schemas.ALL.stream().map(shown).toList()));
    }

    private static IllegalArgumentException unknown(String kind, String word, List<String> known) {
        return new IllegalArgumentException("'" + word + "' is not a " + kind + ". "
                + Texts.nearest(word, known)
                        .map(near -> "Did you mean " + near + "?")
                        .orElse("Allowed: " + String.join(", ", known) + "."));
    }
}
