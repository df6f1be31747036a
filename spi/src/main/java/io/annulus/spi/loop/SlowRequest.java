package io.annulus.spi.loop;

import io.annulus.api.Operation;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * A request and where its time went.
 *
 * @param endMillis when it ended, by the wall clock
 * @param waitNanos the waits that it had, which add up to {@code tookNanos}
 */
public record SlowRequest(
        String keyspace, Operation operation, long endMillis, long tookNanos, Map<Wait, Long> waitNanos) {

    public SlowRequest {
        waitNanos = Collections.unmodifiableMap(new EnumMap<>(waitNanos));
    }
}
