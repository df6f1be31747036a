package io.annulus.replication.schema;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.storage.Durability;
import io.annulus.replication.node.context.KeyspaceRules;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The settings of a keyspace that must be the same on all nodes. As text they are the components in order, URL-encoded and separated by
 * spaces. The last one is left out if it is 0, as in stored definitions, whose texts are compared.
 *
 * @param mode as configurations write it
 * @param merge name of the merge function, or empty
 */
public record KeyspaceSchema(
        String mode,
        int copies,
        int reads,
        int writes,
        String merge,
        boolean hasFeed,
        int maxVersionsBehind,
        long maxTtlMillis) {

    /** The keys in a keyspace's file, in the order of the components. */
    static final List<String> KEYS = List.of(
            KeyspaceKeys.MODE.key(),
            KeyspaceKeys.COPIES.key(),
            KeyspaceKeys.READS.key(),
            KeyspaceKeys.WRITES.key(),
            KeyspaceKeys.MERGE.key(),
            KeyspaceKeys.FEED.key(),
            KeyspaceKeys.MAX_VERSIONS_BEHIND.key(),
            KeyspaceKeys.MAX_TTL_MILLIS.key());

    public static KeyspaceSchema of(KeyspaceSettings settings, KeyspaceRules rules, String merge) {
        return new KeyspaceSchema(
                settings.mode().text(),
                settings.copies(),
                settings.reads(),
                settings.writes(),
                merge,
                rules.hasFeed(),
                rules.maxVersionsBehind(),
                rules.maxTtl().millis());
    }

    /** The terms among the values of a file, by key. Earlier releases did not record all of them. */
    public static KeyspaceSchema of(Map<String, String> values) {
        return new KeyspaceSchema(
                values.get(KeyspaceKeys.MODE.key()),
                Integer.parseInt(values.get(KeyspaceKeys.COPIES.key())),
                Integer.parseInt(values.get(KeyspaceKeys.READS.key())),
                Integer.parseInt(values.get(KeyspaceKeys.WRITES.key())),
                values.getOrDefault(KeyspaceKeys.MERGE.key(), ""),
                Boolean.parseBoolean(values.get(KeyspaceKeys.FEED.key())),
                Integer.parseInt(values.getOrDefault(KeyspaceKeys.MAX_VERSIONS_BEHIND.key(), "0")),
                Long.parseLong(values.getOrDefault(KeyspaceKeys.MAX_TTL_MILLIS.key(), "0")));
    }

    static KeyspaceSchema parse(String text) {
        String[] words = text.split(" ");
        Map<String, String> values = new LinkedHashMap<>();
        KEYS.stream()
                .limit(words.length)
                .forEach(key -> values.put(key, URLDecoder.decode(words[values.size()], StandardCharsets.UTF_8)));
        return of(values);
    }

    /** A tie goes to the terms with more replicas. */
    static Optional<KeyspaceSchema> mostCommon(List<KeyspaceSchema> all) {
        return all.stream()
                .distinct()
                .max(Comparator.<KeyspaceSchema>comparingInt(terms -> Collections.frequency(all, terms))
                        .thenComparingInt(KeyspaceSchema::copies));
    }

    String text() {
        return byKey().values().stream()
                .limit(KEYS.size() - (maxTtlMillis == 0 ? 1 : 0))
                .map(value -> URLEncoder.encode(value, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    /** A new map in the order of {@link #KEYS}. */
    Map<String, String> byKey() {
        List<?> components = List.of(mode, copies, reads, writes, merge, hasFeed, maxVersionsBehind, maxTtlMillis);
        Map<String, String> values = new LinkedHashMap<>();
        KEYS.forEach(key -> values.put(key, components.get(values.size()).toString()));
        return values;
    }

    /** The keys whose values differ. */
    public List<String> differences(KeyspaceSchema other) {
        Map<String, String> own = byKey();
        Map<String, String> others = other.byKey();
        return KEYS.stream()
                .filter(key -> !own.get(key).equals(others.get(key)))
                .toList();
    }

    /** Some of the keys as a file would set them. */
    public String describe(List<String> keys) {
        Map<String, String> values = byKey();
        return keys.stream()
                .map(key -> key + " = " + (values.get(key).isEmpty() ? "(none)" : values.get(key)))
                .collect(Collectors.joining(", "));
    }

    KeyspaceQuorum quorum(String keyspace) {
        return new KeyspaceQuorum(keyspace, copies, reads, writes);
    }

    public KeyspaceSchema with(KeyspaceQuorum quorum) {
        return new KeyspaceSchema(
                mode,
                quorum.copies(),
                quorum.reads(),
                quorum.writes(),
                merge,
                hasFeed,
                maxVersionsBehind,
                maxTtlMillis);
    }

    /** The merge function, the version bound and the greatest TTL depend on the mode, so another mode has none of them. */
    public KeyspaceSchema withMode(String other) {
        return other.equals(mode) ? this : new KeyspaceSchema(other, copies, reads, writes, "", hasFeed, 0, 0);
    }

    public KeyspaceSchema withoutMaxTtl() {
        return withMaxTtl(0);
    }

    KeyspaceSchema withMaxTtl(long millis) {
        return new KeyspaceSchema(mode, copies, reads, writes, merge, hasFeed, maxVersionsBehind, millis);
    }

    /** Whether both have the same mode and a greatest TTL, and this one's is higher. */
    boolean raisesMaxTtlOf(KeyspaceSchema other) {
        return mode.equals(other.mode) && other.maxTtlMillis != 0 && maxTtlMillis > other.maxTtlMillis;
    }

    /** Whether records that were written under other terms are valid under these. */
    boolean takesRecordsOf(KeyspaceSchema other) {
        return mode.equals(other.mode) && maxTtlMillis == other.maxTtlMillis;
    }

    /** A node's settings under these terms. Consensus and a version bound need synced writes, whatever the node's file says. */
    public KeyspaceSettings over(KeyspaceSettings own) {
        KeyspaceMode kind = KeyspaceMode.of(mode);
        boolean needsSync = kind == KeyspaceMode.LINEARIZABLE || maxVersionsBehind > 0;
        return new KeyspaceSettings(
                        own.name(),
                        own.mode(),
                        copies,
                        reads,
                        writes,
                        own.sloppy(),
                        own.timeoutMillis(),
                        own.maxValueBytes(),
                        own.maxSiblings(),
                        needsSync ? own.storage().with(Durability.SYNCED) : own.storage())
                .withMode(kind);
    }
}
