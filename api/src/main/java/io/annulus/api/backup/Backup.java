package io.annulus.api.backup;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A finished backup, as its manifest describes it.
 *
 * @param series shared by the backups that one cluster takes between two restores
 * @param number its place in the series
 * @param startMillis it has every write that was acknowledged at its keyspace's W before this time, or a later value of that key
 * @param node the name of the node that took it
 * @param keys the number of keys with a value, by keyspace
 */
public record Backup(String series, long number, long startMillis, String node, Map<String, Long> keys, long bytes) {
    public Backup {
        keys = Collections.unmodifiableMap(new TreeMap<>(keys));
    }

    /** The number of keys in all keyspaces. */
    public long totalKeys() {
        return keys.values().stream().mapToLong(Long::longValue).sum();
    }
}
