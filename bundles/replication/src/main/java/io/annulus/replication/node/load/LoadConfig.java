package io.annulus.replication.node.load;

import io.annulus.spi.memory.MemoryLimit;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.ReplicationKeys;

/**
 * Settings against overload and slow replicas.
 *
 * @param maxInFlight reads that one node coordinates at a time, and likewise writes; more wait
 * @param maxInFlightBytes the memory of those that run or wait
 * @param hedgeMillis after how long a read asks one more replica, whatever is left of the budget
 * @param hedgePercent extra requests for a hundred reads that ask one more replica earlier
 */
public record LoadConfig(int maxInFlight, long maxInFlightBytes, int hedgeMillis, int hedgePercent) {

    public LoadConfig {
        ReplicationKeys.MAX_IN_FLIGHT.check(maxInFlight);
        ReplicationKeys.MAX_IN_FLIGHT_BYTES.check(maxInFlightBytes);
        ReplicationKeys.HEDGE_MILLIS.check(hedgeMillis);
        ReplicationKeys.HEDGE_PERCENT.check(hedgePercent);
    }

    /** Reads its part of {@code annulus.replication}. */
    public static LoadConfig of(Values values, long heapBytes) {
        return new LoadConfig(
                values.get(ReplicationKeys.MAX_IN_FLIGHT),
                values.get(ReplicationKeys.MAX_IN_FLIGHT_BYTES).orElse(MemoryLimit.IN_FLIGHT.defaultBytes(heapBytes)),
                values.get(ReplicationKeys.HEDGE_MILLIS),
                values.get(ReplicationKeys.HEDGE_PERCENT));
    }
}
