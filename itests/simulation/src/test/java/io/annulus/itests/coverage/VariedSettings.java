package io.annulus.itests.coverage;

import io.annulus.api.Keyspace;
import io.annulus.itests.general.GeneralRun;
import io.annulus.itests.general.Ingredient;
import io.annulus.itests.general.Plan;
import io.annulus.simulator.SimulatedNode;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.testkit.wiring.Seams;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Observes the settings of the keyspaces that clients use in runs. A setting is drawn once it has had two values. */
final class VariedSettings implements Seams {

    private static final int MOST_RUNS = 60;

    private final Map<String, Set<String>> values = new HashMap<>();

    private VariedSettings() {}

    /** Runs seeds without faults, which are short, and only until all settings have varied. */
    static List<String> undrawn() {
        VariedSettings observer = new VariedSettings();
        for (long seed = 1; seed <= MOST_RUNS && !observer.constant().isEmpty(); seed++) {
            GeneralRun.of(
                    new Plan(
                            seed,
                            EnumSet.of(
                                    Ingredient.KEYSPACE_SET,
                                    Ingredient.ALTER_COPIES,
                                    Ingredient.LAST_WRITE_WINS,
                                    Ingredient.ROUND_TRIP)),
                    observer);
        }
        return observer.constant();
    }

    @Override
    public Keyspace keyspace(SimulatedNode node, Keyspace real) {
        observe(KeyspaceKeys.NAME.key(), real.settings().name());
        real.records().configuration().forEach(this::observe);
        return real;
    }

    private void observe(String key, String value) {
        values.computeIfAbsent(key, any -> new HashSet<>()).add(value);
    }

    private List<String> constant() {
        return KeyspaceKeys.FILE.keys().stream()
                .filter(key -> values.getOrDefault(key, Set.of()).size() < 2)
                .map("setting:"::concat)
                .toList();
    }
}
