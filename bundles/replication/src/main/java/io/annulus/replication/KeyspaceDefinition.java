package io.annulus.replication;

import io.annulus.api.KeyspaceSettings;
import io.annulus.replication.context.KeyspaceRules;
import io.annulus.replication.keyspace.ConfiguredKeyspace;
import java.util.Objects;

/**
 * What a node is told of a keyspace.
 *
 * @param settings its settings
 * @param rules its further settings
 * @param merge name of the function by which reads merge siblings, empty text for none
 * @param source where that is written, as an operator finds it: a file, or a bundle; empty text where the program itself gives it
 */
public record KeyspaceDefinition(KeyspaceSettings settings, KeyspaceRules rules, String merge, String source) {

    public KeyspaceDefinition {
        Objects.requireNonNull(settings, "settings");
        Objects.requireNonNull(merge, "merge");
        Objects.requireNonNull(source, "source");
    }

    public KeyspaceDefinition(KeyspaceSettings settings, String merge, String source) {
        this(settings, KeyspaceRules.NONE, merge, source);
    }

    public static KeyspaceDefinition of(ConfiguredKeyspace keyspace, String source) {
        return new KeyspaceDefinition(keyspace.settings(), keyspace.rules(), keyspace.merge(), source);
    }
}
