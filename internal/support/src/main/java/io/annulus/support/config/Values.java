package io.annulus.support.config;

import io.annulus.api.KeyspaceSettings;
import io.annulus.support.config.Doubts.Doubt;
import io.annulus.support.config.Environment.Variable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The values of one configuration, with defaults for missing keys. Immutable.
 *
 * <p>An <em>error</em> is a value or a file that cannot be used. A <em>doubt</em> is a sign that the file does not say what its
 * author meant, such as a misspelt key. Doubts do not stop an existing node or keyspace, but nothing new is created despite them.
 */
public final class Values {

    /** Where a value comes from. */
    private enum Origin {
        /** Karaf's properties, or a variable. */
        KARAF,
        /** A file that a program loaded. */
        FILE,
        /** A program, or a {@link History}. */
        PROGRAM,
        /** Set before a file was applied that does not have the key. */
        INHERITED
    }

    /**
     * @param key as written, possibly in another letter case or after a byte order mark
     * @param written the value with its quotes and comment
     * @param bare the value that is parsed
     */
    private record Given(Origin origin, String key, String written, String bare, Optional<Variable> variable) {

        Given(Origin origin, String key, String written, String bare) {
            this(origin, key, written, bare, Optional.empty());
        }
    }

    /** What was found when the values were read. */
    private record Findings(List<String> clashes, List<Doubt> doubts) {}

    private final Schema schema;
    private final ConfigFile file;
    private final Map<String, ?> properties;
    private final Map<String, Given> given;
    private final Findings findings;
    private final Map<String, KeyspaceSettings> parsedKeyspaces = new ConcurrentHashMap<>();

    private Values(
            Schema schema, ConfigFile file, Map<String, ?> properties, Map<String, Given> given, Findings findings) {
        this.schema = schema;
        this.file = file;
        this.properties = properties;
        this.given = given;
        this.findings = findings;
    }

    public static Values defaults(Schema schema) {
        return of(schema, ConfigFile.missing(schema.pid()), Map.of());
    }

    /** The defaults of one file of a factory. */
    public static Values defaults(Schema factory, String instance) {
        return of(factory, ConfigFile.missing(factory.name(instance)), Map.of());
    }

    /** The values of a file that a program loads. */
    public static Values of(Schema schema, ConfigFile file) {
        return read(Origin.FILE, schema, file, file.properties());
    }

    /**
     * @param file where the properties come from; it supplies the place for messages
     * @param properties the values in effect, which the environment or {@code kv:set} may have changed
     */
    public static Values of(Schema schema, ConfigFile file, Map<String, ?> properties) {
        return read(Origin.KARAF, schema, file, properties);
    }

    private static Values read(Origin origin, Schema schema, ConfigFile file, Map<String, ?> properties) {
        Map<String, Given> given = new LinkedHashMap<>();
        List<String> clashes = new ArrayList<>();
        Map<String, ?> sorted = new TreeMap<>(properties);
        sorted.forEach((key, value) -> schema.find(key).ifPresent(setting -> {
            Given next = new Given(origin, key, flatten(value), Texts.bare(flatten(value)));
            Given other = given.put(setting.key(), next);
            if (other == null
                    || other.bare().equals(next.bare())
                    || other.bare().equals(setting.defaultText())) {
                return;
            }
            // A line that was added to the shipped file overrides the default there.
            if (next.bare().equals(setting.defaultText())) {
                given.put(setting.key(), other);
            } else {
                clashes.add(file.place(key) + ": " + setting.key() + " is set twice, as " + shown(other) + " and as "
                        + shown(next) + ". Delete one of the two lines.");
            }
        }));
        List<Doubt> doubts = file.errors().isEmpty() ? new Doubts(schema, file, sorted).all() : List.of();
        return new Values(schema, file, sorted, given, new Findings(clashes, doubts));
    }

    /** Typed files and JSON may hold numbers and arrays. */
    static String flatten(Object value) {
        if (value instanceof Object[] array) {
            return flatten(Arrays.asList(array));
        }
        return value instanceof Collection<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(value).trim();
    }

    private static String shown(Given value) {
        return Texts.strip(value.key()) + " = '" + value.written() + "'";
    }

    public Schema schema() {
        return schema;
    }

    /** The file, bundle or configuration that the values come from. */
    public String source() {
        return file.name();
    }

    /** @throws IllegalArgumentException naming file, key, value and what is allowed */
    public <T> T get(Setting<T> setting) {
        Given value = given.get(keyOf(setting));
        if (value == null) {
            return setting.defaultValue();
        }
        T parsed = setting.parse(place(value), value.written(), value.bare());
        if (parsed instanceof Optional<?> any && any.orElse(null) instanceof Path && isCutShort(value)) {
            throw invalid(
                    setting,
                    "is refused, because the path would end at '" + value.bare() + "', with the rest as a comment."
                            + " Put double quotes around the value.");
        }
        return parsed;
    }

    /** Whether a comment sign that is not written in the file, but comes from a variable, has removed a part of the value. */
    private boolean isCutShort(Given value) {
        ConfigFile.Entry line =
                value.variable().isPresent() ? null : file.entries().get(value.key());
        return (value.origin() == Origin.KARAF || value.origin() == Origin.FILE)
                && !Texts.isQuoted(value.written())
                && Texts.commentSigns(value.written()) > Texts.commentSigns(line == null ? "" : line.written());
    }

    /** The value without quotes and comment, whether valid or not. */
    public String text(Setting<?> setting) {
        Given value = given.get(keyOf(setting));
        return value == null ? setting.defaultText() : value.bare();
    }

    /** Whether the key is present with a value. */
    public boolean isSet(Setting<?> setting) {
        return given.containsKey(keyOf(setting)) && !text(setting).isEmpty();
    }

    /** The key as it is spelt in this configuration. */
    public String spelling(Setting<?> setting) {
        return given.containsKey(keyOf(setting)) ? given.get(setting.key()).key() : setting.key();
    }

    /** The value with its quotes and comment, if Karaf or a variable supplies it. */
    Optional<String> writtenInKaraf(Setting<?> setting) {
        return Optional.ofNullable(given.get(keyOf(setting)))
                .filter(value -> value.origin() == Origin.KARAF)
                .map(Given::written);
    }

    /** Whether the value lacks a variable, or the key is missing from a file with doubts and so may be misspelt. */
    boolean mayBeLost(Setting<?> setting) {
        boolean isMissing = !isSet(setting) || given.get(setting.key()).origin() == Origin.INHERITED;
        return findings.doubts().stream()
                .anyMatch(
                        doubt -> isMissing || doubt.unresolved() && doubt.key().equals(setting.key()));
    }

    /** The value of an unknown key that looks like a misspelling of this one. */
    public Optional<String> misspelt(Setting<?> setting) {
        return properties.entrySet().stream()
                .filter(entry -> schema.find(entry.getKey()).isEmpty())
                .filter(entry -> Texts.nearest(entry.getKey(), schema.keys()).equals(Optional.of(setting.key())))
                .map(entry -> Texts.bare(flatten(entry.getValue())))
                .findFirst();
    }

    /** These values with one replaced. The text is used exactly: quotes and number signs are part of it. */
    public Values with(Setting<?> setting, String text) {
        Map<String, Given> changed = new LinkedHashMap<>(given);
        changed.put(keyOf(setting), new Given(Origin.PROGRAM, "", text, text));
        List<Doubt> left = findings.doubts().stream()
                .filter(doubt -> !doubt.key().equals(setting.key()))
                .toList();
        return new Values(schema, file, properties, changed, new Findings(findings.clashes(), left));
    }

    Values with(Setting<?> setting, Variable variable) {
        Map<String, Given> changed = new LinkedHashMap<>(given);
        String bare = Texts.bare(variable.value());
        Given value = new Given(Origin.KARAF, variable.key(), variable.value(), bare, Optional.of(variable));
        changed.put(keyOf(setting), value);
        Map<String, Object> overridden = new TreeMap<>(properties);
        overridden.put(variable.key(), variable.value());
        List<Doubt> doubts = new ArrayList<>(findings.doubts());
        doubts.removeIf(doubt -> doubt.key().equals(setting.key()));
        doubts.addAll(
                new Doubts(schema, ConfigFile.missing(place(value)), Map.of(variable.key(), variable.value())).all());
        return new Values(schema, file, overridden, changed, new Findings(findings.clashes(), doubts));
    }

    /** The variable that sets a key, if one does. */
    public Optional<Variable> variable(Setting<?> setting) {
        return Optional.ofNullable(given.get(keyOf(setting))).flatMap(Given::variable);
    }

    public List<Variable> variables() {
        return given.values().stream()
                .flatMap(value -> value.variable().stream())
                .toList();
    }

    /** The value that earlier releases used, if a variable sets a key that the file lacks. */
    public Optional<String> shadowed(Setting<?> setting) {
        return variable(setting).flatMap(Variable::shadowed);
    }

    /**
     * The error for a variable that would take an existing node or keyspace away from its data.
     *
     * @param conflict what is in use instead, as a clause
     * @param otherFix how to adopt the variable's value, as a sentence
     */
    public IllegalArgumentException displacing(Setting<?> setting, String conflict, String otherFix) {
        return invalid(
                setting,
                "is refused, because " + conflict
                        + ". Earlier releases ignored a variable whose key was not in the file."
                        + " Nothing was changed. To go on as before, unset "
                        + variable(setting).orElseThrow().name() + " or give it the value in use. " + otherFix);
    }

    private String place(Given value) {
        return value.variable()
                .map(variable -> file.name() + ", variable " + variable.name())
                .orElseGet(() -> file.place(value.key()));
    }

    /** These values on top of earlier ones, which supply the keys that are not set here and keep their doubts. */
    Values over(Values earlier) {
        Map<String, Given> all = new LinkedHashMap<>(given);
        List<Doubt> doubts = new ArrayList<>(earlier.findings.doubts());
        for (Setting<?> setting : schema.settings()) {
            Given before = earlier.given.get(setting.key());
            if (isSet(setting)) {
                doubts.removeIf(doubt -> doubt.key().equals(setting.key()));
            } else if (earlier.isSet(setting)) {
                all.put(setting.key(), new Given(Origin.INHERITED, "", before.written(), before.bare()));
            }
        }
        doubts.addAll(findings.doubts());
        List<String> clashes = new ArrayList<>(earlier.findings.clashes());
        clashes.addAll(findings.clashes());
        return new Values(schema, file, properties, all, new Findings(clashes, doubts));
    }

    /** An error for a value that is valid by itself but conflicts with something else. */
    public IllegalArgumentException invalid(Setting<?> setting, String reason) {
        return new IllegalArgumentException(describe(setting) + " " + reason);
    }

    /** File, line, key and value. */
    public String describe(Setting<?> setting) {
        Given value = given.get(keyOf(setting));
        return value == null
                ? file.name() + ": " + setting.key() + " (not set, default '" + setting.defaultText() + "')"
                : place(value) + ": " + setting.key() + " = '" + value.written() + "'";
    }

    public List<String> errors() {
        List<String> errors = new ArrayList<>(file.errors());
        errors.addAll(findings.clashes());
        for (Setting<?> setting : schema.settings()) {
            try {
                get(setting);
            } catch (IllegalArgumentException e) {
                errors.add(e.getMessage());
            }
        }
        if (errors.isEmpty()) {
            try {
                schema.checkRules(this);
            } catch (IllegalArgumentException e) {
                errors.add(e.getMessage());
            }
        }
        return errors;
    }

    /** @throws IllegalArgumentException listing all {@link #errors} */
    public Values validated() {
        List<String> errors = errors();
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join(" ", errors));
        }
        return this;
    }

    /** None while there are {@link #errors}. */
    public List<Risk> risks() {
        return errors().isEmpty() ? schema.risksOf(this) : List.of();
    }

    public List<String> doubts() {
        return findings.doubts().stream().map(Doubt::text).toList();
    }

    /**
     * Guards a step that cannot be undone.
     *
     * @param consequence what did not happen, as a sentence
     * @throws IllegalArgumentException listing all {@link #doubts}
     */
    public void requireNoDoubts(String consequence) {
        List<String> doubts = doubts();
        if (!doubts.isEmpty()) {
            throw new IllegalArgumentException(String.join(" ", doubts) + " " + consequence);
        }
    }

    private String keyOf(Setting<?> setting) {
        if (!setting.pid().equals(schema.pid())) {
            throw new IllegalStateException(setting.key() + " belongs to " + setting.pid() + ", not " + schema.pid());
        }
        return setting.key();
    }

    /** The results of {@link KeyspaceValues#settings}, by instance. They are kept, because each change of a configuration reads all its keyspaces. */
    Map<String, KeyspaceSettings> parsedKeyspaces() {
        return parsedKeyspaces;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Values values && schema == values.schema && given.equals(values.given);
    }

    @Override
    public int hashCode() {
        return Objects.hash(schema.pid(), given);
    }

    @Override
    public String toString() {
        return given.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue().bare())
                .collect(Collectors.joining(", ", file.name() + "[", "]"));
    }
}
