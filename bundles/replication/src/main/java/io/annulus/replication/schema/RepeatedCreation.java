package io.annulus.replication.schema;

import io.annulus.api.ring.Ring;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Judges the creation of a keyspace that exists, as an application asks for at each start. A setting that an operator has changed is no conflict, and
 * keeps the operator's value. Pure.
 */
record RepeatedCreation(Ring ring, String keyspace, Definition existing) {

    /**
     * The definition from now on. It lacks a higher greatest TTL, which is left to {@link RequestedRaise}.
     *
     * @throws IllegalStateException if the wanted definition conflicts with the existing one
     */
    Definition with(Definition wanted) {
        Map<String, String> inForce = existing.with(existing.inForce(ring, keyspace), existing.filed())
                .byKey();
        String conflicts = wanted.byKey().entrySet().stream()
                .filter(setting -> !setting.getValue().equals(inForce.get(setting.getKey())))
                .map(Map.Entry::getKey)
                .filter(key -> !mayBeTuned(key) && !belongsToRaise(key, wanted))
                .map(key -> key + " = " + (inForce.get(key).isEmpty() ? "(none)" : inForce.get(key)))
                .collect(Collectors.joining(", "));
        if (!conflicts.isEmpty()) {
            throw new IllegalStateException("Keyspace '" + keyspace + "' already exists with " + conflicts
                    + ". Nothing was changed. Repeat the call with those settings, or use another name."
                    + " kv:keyspace-alter and kv:keyspace-set change all settings but the mode.");
        }
        boolean isFirstCall =
                existing.tuned().isEmpty() && existing.filedDefaults().isPresent();
        if (existing.defaults().isPresent() && (!isFirstCall || existing.pause().isPresent())) {
            return existing;
        }
        if (existing.pause().isPresent()) {
            throw DefinitionChanges.refusal(keyspace, "another change of it is running. Retry");
        }
        // What the call leaves out stays as the files have declared it.
        Map<String, String> defaults = new TreeMap<>(existing.defaults().orElse(Map.of()));
        defaults.putAll(wanted.defaults().orElseThrow());
        return existing.withDefaults(Optional.of(defaults))
                .untuned()
                .tunedFrom(existing.withDefaults(wanted.defaults()));
    }

    /** Whether the call asks for a raise, or comes from an instance that predates one. */
    private boolean belongsToRaise(String key, Definition wanted) {
        boolean predates = existing.raise().isPresent() && existing.terms().raisesMaxTtlOf(wanted.terms());
        return (predates || existing.isRaisedBy(wanted.terms()))
                && List.of(KeyspaceKeys.MAX_TTL_MILLIS.key(), KeyspaceKeys.DEFAULT_TTL_MILLIS.key())
                        .contains(key);
    }

    private boolean mayBeTuned(String key) {
        if (key.equals(KeyspaceKeys.MODE.key())) {
            return false;
        }
        if (existing.terms().differences(existing.filed()).contains(key)) {
            return true;
        }
        if (List.of(KeyspaceKeys.COPIES.key(), KeyspaceKeys.READS.key(), KeyspaceKeys.WRITES.key())
                .contains(key)) {
            return ring.alteredQuorum(keyspace).isPresent();
        }
        // Without a record, a changed value for nodes without a file has left no trace.
        return existing.tuned().map(keys -> keys.contains(key)).orElse(!KeyspaceSchema.KEYS.contains(key));
    }
}
