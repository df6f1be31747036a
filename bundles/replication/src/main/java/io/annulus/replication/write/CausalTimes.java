package io.annulus.replication.write;

import io.annulus.api.runtime.HybridClock;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Retention;
import io.annulus.replication.replica.DirectoryAge;
import io.annulus.spi.version.RecordFormat;
import java.util.List;

/**
 * Keeps the times of causal writes near the ring's time when a clock is far off. The purge assumes that a tombstone is not much older than
 * the values that it replaces, but a client's context does not carry their times. Owned by the event loop.
 */
record CausalTimes(NodeContext node, RecordFormat versioning, Retention retention, DirectoryAge age) {
    private static final int COUNTER_BITS = 16;

    /** A horizon allows this part of {@code tombstone.hours} for clock differences. */
    private static final int MARGIN_PARTS = 20;

    /** Raises the time of a record that is, or will expire into, a tombstone. Its values keep their timestamps. */
    byte[] notBehind(byte[] record) {
        long keepMillis = retention.leastKeepMillis();
        long nowMillis = Math.max(age.ringMillis(), correctedMillis());
        long behindMillis =
                nowMillis - HybridClock.millisOf(versioning.head(record).timestamp());
        return keepMillis == 0 || behindMillis <= keepMillis / MARGIN_PARTS
                ? record
                : versioning.join(record, versioning.witness(List.of(), nowMillis << COUNTER_BITS));
    }

    /** The offset of a trusted clock comes from a single peer, which may be the wrong one. */
    private long correctedMillis() {
        HybridClock clock = node.clock();
        return clock.millis() + (clock.isTrusted() ? 0 : clock.offsetMillis());
    }
}
