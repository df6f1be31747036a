package io.annulus.replication.schema;

import io.annulus.api.ring.Ring;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.metadata.TextCodec;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the ring has agreed on for one keyspace.
 *
 * <p>The agreed value has the components in order, separated by semicolons. Defaults are {@code key=value}, and they and the tuned keys have commas
 * between. An empty component is {@code -}, or left out if it is one of the last three and nothing follows. During a pause, a second line has its epoch and
 * a third line the next definition.
 *
 * @param terms in force, except that a topology change overrides N, R and W
 * @param filed what the files said when they were last followed. Only a value that differs from it is an edit, so unchanged files do not
 *     undo a command.
 * @param boundedSince the version bound holds only for records with a later timestamp; 0 if it holds for all
 * @param defaults the other settings by key, for nodes without a file; empty until a node supplies them, if an earlier release defined the keyspace
 * @param tuned the keys that have changed since a call created the keyspace, in order; empty if that was not recorded
 * @param filedDefaults the other settings of the files when they were last followed; empty unless a file declared the keyspace
 * @param raise the last raise of the greatest TTL that kept the data
 * @param pause present between the two votes of a change. No node may serve the keyspace then, unless it {@link #isRaising}.
 */
public record Definition(
        KeyspaceSchema terms,
        KeyspaceSchema filed,
        long boundedSince,
        Optional<Map<String, String>> defaults,
        Optional<List<String>> tuned,
        Optional<Map<String, String>> filedDefaults,
        Optional<TtlRaise> raise,
        Optional<Pause> pause) {

    /** @param epoch of the ring that began it */
    public record Pause(long epoch, Definition next) {}

    static final Family<String, Definition> KEY =
            Definitions.KEYSPACES.as(new TextCodec<>(Definition::parse, Definition::text));

    private static final String NONE = "-";
    private static final int LEAST_PARTS = 4;
    static final TextCodec<Map<String, String>> DEFAULTS = TextCodec.TEXT.map(",");
    private static final TextCodec<List<String>> TUNED = TextCodec.TEXT.list(",");

    /** A definition without the other settings. */
    public static Definition filedAs(KeyspaceSchema terms) {
        return new Definition(
                terms,
                terms,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * The definition that a call gives.
     *
     * @throws IllegalArgumentException if the values have errors
     */
    static Definition createdAs(String name, Values values) {
        KeyspaceSchema terms = KeyspaceSchema.of(
                KeyspaceValues.settings(name, values),
                KeyspaceRules.of(values),
                values.get(KeyspaceKeys.MERGE).orElse(""));
        return filedAs(terms).withDefaults(Optional.of(defaultsOf(values)));
    }

    /** The values of a file that are no terms, and differ from those of an empty file. */
    public static Map<String, String> defaultsOf(Values values) {
        Map<String, String> defaults = new TreeMap<>();
        for (Setting<?> setting : KeyspaceKeys.FILE.settings()) {
            if (!KeyspaceSchema.KEYS.contains(setting.key())
                    && !values.get(setting).equals(setting.defaultValue())) {
                defaults.put(setting.key(), values.get(setting).toString().toLowerCase(Locale.ROOT));
            }
        }
        return Map.copyOf(defaults);
    }

    public static Optional<Definition> of(AgreedValues agreed, String keyspace) {
        return KEY.get(agreed, keyspace);
    }

    AgreedValues addTo(AgreedValues agreed, String keyspace) {
        return KEY.with(agreed, keyspace, this);
    }

    /** Whether it is between the votes that raise its greatest TTL and change no other term. Nodes serve it meanwhile. */
    public boolean isRaising() {
        return pause.filter(it -> it.next()
                        .raise()
                        .filter(next -> next.epoch() == it.epoch())
                        .isPresent())
                .isPresent();
    }

    /** Whether a file or call asks for a higher greatest TTL. The value from before a command is no such request. */
    public boolean isRaisedBy(KeyspaceSchema declared) {
        return declared.raisesMaxTtlOf(terms) && declared.maxTtlMillis() != filed.maxTtlMillis();
    }

    /** The greatest TTL in force. A raise before the generation began has left no trace in its data. */
    public MaxTtl maxTtl(Generation generation) {
        return new MaxTtl(
                terms.maxTtlMillis(),
                raise.filter(it -> it.epoch() > generation.epoch())
                        .map(TtlRaise::outlivedMillis)
                        .orElse(0L),
                pause.map(Pause::next)
                        .filter(next -> next.terms().raisesMaxTtlOf(terms))
                        .map(next -> next.maxTtl(generation)));
    }

    /** The terms with N, R and W as the ring has them. */
    public KeyspaceSchema inForce(Ring ring, String keyspace) {
        return ring.alteredQuorum(keyspace).map(terms::with).orElse(terms);
    }

    /** The values of a node without a file, apart from the terms. */
    public Values defaultValues(String keyspace) {
        return with(Values.defaults(KeyspaceKeys.FILE, keyspace), defaults.orElse(Map.of()));
    }

    /**
     * Sets keys of a keyspace's file.
     *
     * @throws IllegalArgumentException if a key is unknown or a value is invalid by itself
     */
    static Values with(Values values, Map<String, String> settings) {
        Values changed = values;
        for (Map.Entry<String, String> entry : new TreeMap<>(settings).entrySet()) {
            Setting<?> setting = settingOf(entry.getKey());
            changed = changed.with(
                    setting,
                    Objects.requireNonNull(entry.getValue(), entry.getKey()).strip());
            changed.get(setting);
        }
        return changed;
    }

    static Setting<?> settingOf(String key) {
        return KeyspaceKeys.FILE
                .find(key)
                .filter(setting -> setting != KeyspaceKeys.NAME)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + key + "' is not a setting of a keyspace. Nothing was changed. Use one of "
                                + KeyspaceKeys.FILE.keys().stream()
                                        .filter(known -> !known.equals(KeyspaceKeys.NAME.key()))
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    Definition with(KeyspaceSchema nextTerms, KeyspaceSchema nextFiled) {
        return new Definition(nextTerms, nextFiled, boundedSince, defaults, tuned, filedDefaults, raise, pause);
    }

    public Definition withDefaults(Optional<Map<String, String>> other) {
        return new Definition(terms, filed, boundedSince, other, tuned, filedDefaults, raise, pause);
    }

    Definition withBoundedSince(long timestamp) {
        return new Definition(terms, filed, timestamp, defaults, tuned, filedDefaults, raise, pause);
    }

    Definition withPause(Optional<Pause> other) {
        return new Definition(terms, filed, boundedSince, defaults, tuned, filedDefaults, raise, other);
    }

    Definition withMaxTtl(long millis) {
        return with(terms.withMaxTtl(millis), filed);
    }

    Definition withRaise(TtlRaise last) {
        return new Definition(terms, filed, boundedSince, defaults, tuned, filedDefaults, Optional.of(last), pause);
    }

    /** Takes over those of the files' other settings that have changed, so that the rest keep what a command has set. */
    Definition following(Map<String, String> files) {
        Map<String, String> before = filedDefaults.orElse(Map.of());
        Map<String, String> next = new TreeMap<>(defaults.orElse(Map.of()));
        for (String key : KeyspaceKeys.FILE.keys()) {
            if (!Objects.equals(before.get(key), files.get(key))) {
                next.compute(key, (any, old) -> files.get(key));
            }
        }
        return new Definition(terms, filed, boundedSince, Optional.of(next), tuned, Optional.of(files), raise, pause)
                .tunedFrom(this);
    }

    /** Begins to record tuned keys. */
    Definition untuned() {
        return new Definition(
                terms, filed, boundedSince, defaults, Optional.of(List.of()), filedDefaults, raise, pause);
    }

    /** Records the keys in which it differs from its predecessor. */
    Definition tunedFrom(Definition before) {
        Map<String, String> old = before.byKey();
        Map<String, String> now = byKey();
        Optional<List<String>> keys = tuned.map(known -> now.keySet().stream()
                .filter(key -> known.contains(key) || !now.get(key).equals(old.get(key)))
                .toList());
        return new Definition(terms, filed, boundedSince, defaults, keys, filedDefaults, raise, pause);
    }

    /** All settings of a node without a file, in order of key. */
    Map<String, String> byKey() {
        Map<String, String> values = new TreeMap<>(defaults.orElse(Map.of()));
        values.putAll(terms.byKey());
        KeyspaceKeys.FILE.settings().forEach(setting -> values.putIfAbsent(setting.key(), setting.defaultText()));
        return values;
    }

    private String text() {
        List<String> parts = new ArrayList<>(List.of(
                terms.text(),
                filed.text(),
                Long.toString(boundedSince),
                defaults.map(DEFAULTS::encode).orElse(NONE),
                tuned.map(TUNED::encode).orElse(NONE),
                filedDefaults.map(DEFAULTS::encode).orElse(NONE),
                raise.map(TtlRaise.CODEC::encode).orElse(NONE)));
        while (parts.size() > LEAST_PARTS && parts.get(parts.size() - 1).equals(NONE)) {
            parts.remove(parts.size() - 1);
        }
        return String.join(";", parts)
                + pause.map(it -> "\n" + it.epoch() + "\n" + it.next().text()).orElse("");
    }

    static Definition parse(String text) {
        String[] lines = text.split("\n");
        String[] parts = lines[0].split(";", -1);
        return new Definition(
                KeyspaceSchema.parse(parts[0]),
                KeyspaceSchema.parse(parts[1]),
                Long.parseLong(parts[2]),
                part(parts, 3, DEFAULTS),
                part(parts, 4, TUNED),
                part(parts, 5, DEFAULTS),
                part(parts, 6, TtlRaise.CODEC),
                lines.length == 1
                        ? Optional.empty()
                        : Optional.of(new Pause(Long.parseLong(lines[1]), parse(lines[2]))));
    }

    private static <T> Optional<T> part(String[] parts, int place, TextCodec<T> codec) {
        return place < parts.length && !parts[place].equals(NONE)
                ? Optional.of(codec.decode(parts[place]))
                : Optional.empty();
    }
}
