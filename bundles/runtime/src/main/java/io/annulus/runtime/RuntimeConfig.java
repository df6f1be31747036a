package io.annulus.runtime;

import io.annulus.support.config.Values;
import io.annulus.support.config.keys.NodeKeys;

/**
 * Limits of the runtime.
 *
 * @param queueCapacity most tasks of outside callers that wait for the loop, 2 to 2^20, not counting admitted ones
 * @param callbackThreads threads on which stages of consumers complete, 1 to 64
 * @param clockDriftLimitMillis how far another node's timestamp may lie ahead, clocks may differ, and the wall clock may jump,
 *     0 to a day
 * @param isInMemory whether the node has no disk and no network
 * @param hasNetworkThread whether the transport has a loop of its own
 */
public record RuntimeConfig(
        int queueCapacity,
        int callbackThreads,
        long clockDriftLimitMillis,
        boolean isInMemory,
        boolean hasNetworkThread) {

    /** With fewer, the further wake-ups cost more than a second thread gains. */
    private static final int MANY_CORES = 4;

    public RuntimeConfig {
        NodeKeys.LOOP_QUEUE_CAPACITY.check(queueCapacity);
        NodeKeys.CALLBACK_THREADS.check(callbackThreads);
        NodeKeys.CLOCK_DRIFT_LIMIT_MILLIS.check(clockDriftLimitMillis);
    }

    /** The defaults. */
    public static RuntimeConfig standard() {
        return of(Values.defaults(NodeKeys.FILE));
    }

    /** Reads its part of {@code annulus.node}. */
    public static RuntimeConfig of(Values values) {
        return new RuntimeConfig(
                values.get(NodeKeys.LOOP_QUEUE_CAPACITY),
                values.get(NodeKeys.CALLBACK_THREADS),
                values.get(NodeKeys.CLOCK_DRIFT_LIMIT_MILLIS),
                values.get(NodeKeys.IN_MEMORY),
                !values.get(NodeKeys.IN_MEMORY)
                        && values.get(NodeKeys.NETWORK_THREAD)
                                .orElse(Runtime.getRuntime().availableProcessors() >= MANY_CORES));
    }
}
