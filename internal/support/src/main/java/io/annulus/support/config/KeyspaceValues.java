package io.annulus.support.config;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.KeyspaceStorage;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts between the values of a keyspace's file and {@link KeyspaceSettings}. */
public final class KeyspaceValues {

    private KeyspaceValues() {}

    /**
     * @param instance the NAME in the file's name
     * @throws IllegalArgumentException if the values have errors
     */
    public static KeyspaceSettings settings(String instance, Values values) {
        return values.parsedKeyspaces().computeIfAbsent(instance, any -> parse(instance, values));
    }

    private static KeyspaceSettings parse(String instance, Values values) {
        values.validated();
        int copies = values.get(KeyspaceKeys.COPIES);
        return new KeyspaceSettings(
                name(instance, values),
                KeyspaceMode.of(values.get(KeyspaceKeys.MODE)),
                copies,
                KeyspaceKeys.quorum(values.get(KeyspaceKeys.READS), copies),
                KeyspaceKeys.quorum(values.get(KeyspaceKeys.WRITES), copies),
                values.get(KeyspaceKeys.SLOPPY),
                values.get(KeyspaceKeys.TIMEOUT_MILLIS),
                values.get(KeyspaceKeys.MAX_VALUE_BYTES),
                values.get(KeyspaceKeys.MAX_SIBLINGS),
                new KeyspaceStorage(
                        values.get(KeyspaceKeys.DURABILITY),
                        values.get(KeyspaceKeys.COMPRESSION),
                        values.get(KeyspaceKeys.FILTER_BITS),
                        values.get(KeyspaceKeys.TUNING)));
    }

    /** The configured name, or else the one in the file's name. */
    public static String name(String instance, Values values) {
        return values.get(KeyspaceKeys.NAME)
                .or(() -> KeyspaceKeys.NAME.parse(values.source(), instance, instance))
                .orElseThrow(() -> values.invalid(KeyspaceKeys.NAME, "is needed, because the file's name has none."));
    }

    /** Values that give these settings. A majority quorum becomes {@code auto}, so that it follows a later change of N. */
    public static Values of(KeyspaceSettings settings) {
        return of(settings, Values.defaults(KeyspaceKeys.FILE, settings.name()));
    }

    /** The same, with the keys that the settings cannot hold taken from {@code others}. */
    public static Values of(KeyspaceSettings settings, Values others) {
        int majority = settings.copies() / 2 + 1;
        Map<Setting<?>, Object> all = new LinkedHashMap<>();
        all.put(KeyspaceKeys.MODE, settings.mode().text());
        all.put(KeyspaceKeys.COPIES, settings.copies());
        all.put(KeyspaceKeys.READS, settings.reads() == majority ? Types.AUTO : settings.reads());
        all.put(KeyspaceKeys.WRITES, settings.writes() == majority ? Types.AUTO : settings.writes());
        all.put(KeyspaceKeys.SLOPPY, settings.sloppy());
        all.put(KeyspaceKeys.TIMEOUT_MILLIS, settings.timeoutMillis());
        all.put(KeyspaceKeys.MAX_VALUE_BYTES, settings.maxValueBytes());
        if (!settings.linearizable()) {
            all.put(KeyspaceKeys.MAX_SIBLINGS, settings.maxSiblings());
        }
        all.put(KeyspaceKeys.DURABILITY, settings.durability());
        all.put(KeyspaceKeys.COMPRESSION, settings.storage().compression());
        all.put(KeyspaceKeys.FILTER_BITS, settings.storage().filterBits());
        all.put(KeyspaceKeys.TUNING, settings.storage().tuning());
        Values values = others;
        for (Map.Entry<Setting<?>, Object> entry : all.entrySet()) {
            values = values.with(entry.getKey(), entry.getValue().toString().toLowerCase(Locale.ROOT));
        }
        return values;
    }

    /** The keyspaces of a configuration. */
    public static List<KeyspaceSettings> settings(Configuration configuration) {
        return configuration.instances(KeyspaceKeys.FILE).entrySet().stream()
                .map(file -> settings(file.getKey(), file.getValue()))
                .toList();
    }

    /**
     * A configuration with exactly these keyspaces. The values of one that it already has stay as they were written.
     *
     * @throws IllegalArgumentException if two have the same name
     */
    public static Configuration withKeyspaces(Configuration configuration, List<KeyspaceSettings> keyspaces) {
        Map<KeyspaceSettings, Map.Entry<String, Values>> known = new HashMap<>();
        if (!keyspaces.isEmpty()) {
            configuration
                    .instances(KeyspaceKeys.FILE)
                    .forEach((instance, values) ->
                            known.putIfAbsent(settings(instance, values), Map.entry(instance, values)));
        }
        Map<String, Values> files =
                new LinkedHashMap<>(configuration.without(KeyspaceKeys.FILE).files());
        Set<String> names = new HashSet<>();
        for (KeyspaceSettings keyspace : keyspaces) {
            if (!names.add(keyspace.name())) {
                throw new IllegalArgumentException(
                        "The keyspace '" + keyspace.name() + "' is configured twice. Remove one of the two.");
            }
            Map.Entry<String, Values> file =
                    Optional.ofNullable(known.get(keyspace)).orElseGet(() -> Map.entry(keyspace.name(), of(keyspace)));
            files.put(KeyspaceKeys.FILE.name(file.getKey()), file.getValue());
        }
        return new Configuration(files);
    }
}
