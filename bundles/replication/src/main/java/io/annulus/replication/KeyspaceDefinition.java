package io.annulus.replication;

import io.annulus.api.KeyspaceSettings;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.schema.Definition;
import io.annulus.replication.schema.KeyspaceSchema;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Values;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a node is told of a keyspace.
 *
 * @param settings its settings
 * @param rules its further settings
 * @param merge name of the function by which reads merge siblings, empty text for none
 * @param source where that is written, as an operator finds it: a file, or a bundle; empty text where the program itself gives it
 * @param notices one sentence for each value from the keyspace's history that overrides the configuration
 */
public record KeyspaceDefinition(
        KeyspaceSettings settings, KeyspaceRules rules, String merge, String source, List<String> notices) {

    /** The source of a keyspace that a node serves without a file. */
    static final String CREATED = "the ring";

    public KeyspaceDefinition {
        Objects.requireNonNull(settings, "settings");
        Objects.requireNonNull(merge, "merge");
        Objects.requireNonNull(source, "source");
    }

    public KeyspaceDefinition(KeyspaceSettings settings, KeyspaceRules rules, String merge, String source) {
        this(settings, rules, merge, source, List.of());
    }

    /** The same under another source, and without the notices. */
    public KeyspaceDefinition from(String other) {
        return new KeyspaceDefinition(settings, rules, merge, other);
    }

    KeyspaceDefinition with(String notice) {
        return new KeyspaceDefinition(
                settings,
                rules,
                merge,
                source,
                Stream.concat(notices.stream(), Stream.of(notice)).toList());
    }

    /** A keyspace with the values for nodes without a file. */
    static KeyspaceDefinition created(String name, Values defaults) {
        return new KeyspaceDefinition(KeyspaceValues.settings(name, defaults), KeyspaceRules.of(defaults), "", CREATED);
    }

    KeyspaceSchema terms() {
        return KeyspaceSchema.of(settings, rules, merge);
    }

    /** The settings that are no terms. */
    Map<String, String> defaults() {
        return Definition.defaultsOf(rules.addTo(KeyspaceValues.of(settings)));
    }

    /** The same with the terms that the cluster uses. */
    KeyspaceDefinition under(KeyspaceSchema terms, long boundedSince, MaxTtl maxTtl) {
        return new KeyspaceDefinition(
                terms.over(settings),
                new KeyspaceRules(
                        terms.maxVersionsBehind(),
                        maxTtl.orShorter(rules.defaultTtlMillis()),
                        terms.hasFeed(),
                        boundedSince,
                        maxTtl),
                terms.merge(),
                source);
    }
}
