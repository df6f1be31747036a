package io.annulus.replication.keyspace;

import io.annulus.api.KeyspaceSettings;
import io.annulus.replication.context.KeyspaceRules;
import java.util.List;
import java.util.stream.Stream;

/**
 * A keyspace's configuration after its history was applied.
 *
 * @param merge name of the merge function, or empty
 * @param notices one sentence for each value in use that overrides the configuration
 */
public record ConfiguredKeyspace(KeyspaceSettings settings, KeyspaceRules rules, String merge, List<String> notices) {

    ConfiguredKeyspace with(String notice) {
        return new ConfiguredKeyspace(
                settings,
                rules,
                merge,
                Stream.concat(notices.stream(), Stream.of(notice)).toList());
    }
}
