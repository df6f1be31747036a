package io.annulus.replication.context;

import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;

/**
 * The settings of a keyspace that only its configuration can give.
 *
 * @param maxVersionsBehind how many writes of a key a replica may miss, 0 for any number
 * @param defaultTtlMillis the TTL of a value whose write sets none, 0 for no expiry
 * @param hasFeed whether owners log the keys of writes
 */
public record KeyspaceRules(int maxVersionsBehind, long defaultTtlMillis, boolean hasFeed) {
    public static final KeyspaceRules NONE = new KeyspaceRules(0, 0, false);

    public static KeyspaceRules of(Values values) {
        return new KeyspaceRules(
                values.get(KeyspaceKeys.MAX_VERSIONS_BEHIND),
                values.get(KeyspaceKeys.DEFAULT_TTL_MILLIS),
                values.get(KeyspaceKeys.FEED));
    }

    /** Whether writes must keep every replica within {@link #maxVersionsBehind}. */
    public boolean isBounded() {
        return maxVersionsBehind > 0;
    }
}
