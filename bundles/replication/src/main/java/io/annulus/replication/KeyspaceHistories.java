package io.annulus.replication;

import io.annulus.api.KeyspaceSettings;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.schema.Definition;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.SystemStore;
import io.annulus.support.config.History;
import io.annulus.support.config.HistoryCodec;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Applies and records the {@link History} of each keyspace: all its settings. Owned by the event loop. */
final class KeyspaceHistories {

    private static final SystemKey<SortedMap<String, String>> KEY = new SystemKey<>(
            "keyspace-settings",
            Collections.emptySortedMap(),
            bytes -> new TreeMap<>(HistoryCodec.decode(bytes)),
            HistoryCodec::encode);

    /** R and W of a file in the first release, whatever N was. */
    private static final String FIRST_QUORUM = "2";

    private final SystemStore store;
    private final Function<String, Optional<String>> modes;
    private final Predicate<String> isOfAProgram;

    /** By {@code KEYSPACE/KEY}. */
    private final SystemValue<SortedMap<String, String>> recorded;

    /** The file that each keyspace was last recorded from in this run. */
    private final Map<String, String> instances = new TreeMap<>();

    /**
     * @param modes the mode of a keyspace that this node has served
     * @param isOfAProgram whether a program created that keyspace, rather than a file or a bundle
     */
    KeyspaceHistories(SystemStore store, Function<String, Optional<String>> modes, Predicate<String> isOfAProgram) {
        this.store = store;
        this.isOfAProgram = isOfAProgram;
        this.modes = modes;
        this.recorded = KEY.open(store);
    }

    /**
     * @param instance the NAME in the file's name
     * @throws IllegalArgumentException if the values have errors, or have doubts and would create a keyspace
     */
    KeyspaceDefinition apply(String instance, Values written) {
        requireNoKeyspaceLeftBehind(instance, written);
        boolean isNamed = written.isSet(KeyspaceKeys.NAME)
                && written.spelling(KeyspaceKeys.NAME).equals(KeyspaceKeys.NAME.key());
        History ofName = history(isNamed ? written.text(KeyspaceKeys.NAME) : instance);
        Values values = ofName.keep(written, KeyspaceKeys.NAME, "", name -> name.orElse(instance));
        String name = KeyspaceValues.name(instance, values);
        History history = history(name);
        List<Setting<?>> apart = List.of(KeyspaceKeys.NAME, KeyspaceKeys.READS, KeyspaceKeys.WRITES);
        for (Setting<?> setting : KeyspaceKeys.FILE.settings()) {
            values = apart.contains(setting) ? values : history.keep(values, setting);
        }
        String firstQuorum = isOfAProgram.test(name) ? Types.AUTO : FIRST_QUORUM;
        int copies = values.get(KeyspaceKeys.COPIES);
        for (Setting<Optional<Integer>> quorum : List.of(KeyspaceKeys.READS, KeyspaceKeys.WRITES)) {
            values = history.keep(
                    values, quorum, firstQuorum, value -> Math.min(copies, KeyspaceKeys.quorum(value, copies)));
        }
        KeyspaceSettings settings = KeyspaceValues.settings(instance, values);
        if (!history.exists()) {
            values.requireNoDoubts("The keyspace '" + name + "' is not created until that is corrected.");
        }
        List<String> notices = new ArrayList<>(ofName.notices());
        notices.addAll(history.notices());
        return new KeyspaceDefinition(
                settings,
                KeyspaceRules.of(values),
                values.get(KeyspaceKeys.MERGE).orElse(""),
                written.source(),
                List.copyOf(notices));
    }

    /**
     * Records the settings in one write. That must be durable before a keyspace is created, or it would count as one of the first release. An existing
     * keyspace opens even if the disk is full; the next call writes the record.
     *
     * @param keyspaces by the NAME in their files' names, as is the result
     */
    CompletableFuture<Map<String, KeyspaceDefinition>> record(Map<String, KeyspaceDefinition> keyspaces) {
        SortedMap<String, String> next = new TreeMap<>(recorded.current());
        keyspaces.forEach((instance, keyspace) -> note(instance, keyspace, next));
        if (keyspaces.isEmpty()
                || next.equals(recorded.current()) && recorded.failure().isEmpty()) {
            return CompletableFuture.completedFuture(keyspaces);
        }
        CompletableFuture<Map<String, KeyspaceDefinition>> done = new CompletableFuture<>();
        recorded.store(next, Completion.of(name -> done.complete(keyspaces), failure -> {
            if (keyspaces.values().stream()
                    .allMatch(each -> modes.apply(each.settings().name()).isPresent())) {
                Map<String, KeyspaceDefinition> noted = new HashMap<>(keyspaces);
                noted.replaceAll((instance, each) -> each.with("The settings of keyspace '"
                        + each.settings().name() + "' were not recorded: " + failure.getMessage()));
                done.complete(noted);
            } else {
                done.completeExceptionally(failure);
            }
        }));
        return done;
    }

    private void note(String instance, KeyspaceDefinition keyspace, Map<String, String> next) {
        KeyspaceSettings settings = keyspace.settings();
        instances.put(settings.name(), instance);
        Values values = keyspace.rules()
                .addTo(KeyspaceValues.of(settings))
                .with(KeyspaceKeys.NAME, settings.name().equals(instance) ? "" : settings.name())
                .with(KeyspaceKeys.MERGE, keyspace.merge())
                .with(KeyspaceKeys.READS, Integer.toString(settings.reads()))
                .with(KeyspaceKeys.WRITES, Integer.toString(settings.writes()));
        Map<String, String> inUse = new TreeMap<>();
        KeyspaceKeys.FILE.settings().forEach(setting -> inUse.put(setting.key(), values.text(setting)));
        history(settings.name()).next(inUse).forEach((key, value) -> next.put(settings.name() + "/" + key, value));
    }

    /** The values that each keyspace was last configured with, by keyspace and key. */
    Map<String, Map<String, String>> recorded() {
        Map<String, Map<String, String>> all = new TreeMap<>();
        recorded.current().forEach((key, value) -> {
            int slash = key.indexOf('/');
            all.computeIfAbsent(key.substring(0, slash), any -> new TreeMap<>()).put(key.substring(slash + 1), value);
        });
        return all;
    }

    /** By keyspace, the {@linkplain KeyspaceDefinition#defaults other settings} of the last file that this node has had so far, if they were recorded. */
    static Function<String, Optional<Map<String, String>>> lastDefaults(SystemStore store) {
        Map<String, String> all = KEY.read(store);
        return keyspace -> defaultsIn(all, keyspace);
    }

    private static Optional<Map<String, String>> defaultsIn(Map<String, String> all, String keyspace) {
        Values values = Values.defaults(KeyspaceKeys.FILE, keyspace);
        for (Setting<?> setting : KeyspaceKeys.FILE.settings()) {
            String text = all.get(keyspace + "/" + setting.key());
            values = text == null || setting == KeyspaceKeys.NAME ? values : values.with(setting, text);
        }
        return all.containsKey(keyspace + "/" + KeyspaceKeys.MODE.key())
                ? Optional.of(Definition.defaultsOf(values))
                : Optional.empty();
    }

    /** Whether a keyspace was last recorded from a file with another NAME. */
    boolean isOfAnotherFile(String keyspace, String instance) {
        return !instances.getOrDefault(keyspace, instance).equals(instance);
    }

    private void requireNoKeyspaceLeftBehind(String instance, Values values) {
        Optional<String> former = values.shadowed(KeyspaceKeys.NAME)
                .map(name -> name.isEmpty() ? instance : name)
                .filter(name -> modes.apply(name).isPresent()
                        && modes.apply(KeyspaceValues.name(instance, values)).isEmpty());
        if (former.isPresent()) {
            throw values.displacing(
                    KeyspaceKeys.NAME,
                    "this file's data is in the keyspace '" + former.get() + "'",
                    "To create an empty keyspace instead, add the key name to the file.");
        }
    }

    private History history(String keyspace) {
        String prefix = keyspace + "/";
        Map<String, String> own = new TreeMap<>();
        recorded.current()
                .subMap(prefix, prefix + Character.MAX_VALUE)
                .forEach((key, value) -> own.put(key.substring(prefix.length()), value));
        Optional<String> mode = modes.apply(keyspace);
        // Without a record it is of the first release, unless this is its first file.
        History history =
                new History(own, mode.isPresent() && (!own.isEmpty() || KeyspaceModes.wasDeclared(store, keyspace)));
        return mode.map(known -> history.knowing(KeyspaceKeys.MODE, known)).orElse(history);
    }
}
