package io.annulus.regions;

import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RegionsKeys;

/**
 * The settings of the links that do not concern the transport.
 *
 * @param syncSeconds the time between two full syncs, 0 for none unless one is needed
 * @param syncBytesPerSecond the rate limit for what full syncs read
 */
public record RegionsConfig(long syncSeconds, int syncBytesPerSecond) {
    public static RegionsConfig of(Values values) {
        return new RegionsConfig(values.get(RegionsKeys.SYNC_SECONDS), values.get(RegionsKeys.SYNC_BYTES_PER_SECOND));
    }
}
