package io.annulus.runtime;

import io.annulus.api.Operation;
import io.annulus.spi.loop.Wait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/** The recent delays of a node, among which it divides the time of a request. One thread. */
final class DelayHistory {

    /** More than a minute of a node that is delayed all the time. */
    private static final int MOST_DELAYS = 8_192;

    /** So much time was lost between two moments. A sampled delay does not show when, and is taken to hit the request. */
    record Delay(Wait kind, long fromNanos, long toNanos, long lostNanos) {

        long within(long from, long to) {
            long overlap = Math.min(to - from, toNanos - from) - Math.max(0, fromNanos - from);
            return Math.max(0, Math.min(overlap, lostNanos));
        }
    }

    private final Deque<Delay> delays = new ArrayDeque<>();

    void add(Delay delay) {
        if (delays.size() == MOST_DELAYS) {
            delays.remove();
        }
        delays.add(delay);
    }

    /** The waits of a request that was queued until {@code startNanos}. They add up to its duration. */
    Map<Wait, Long> explain(Operation operation, long beginNanos, long startNanos, long endNanos) {
        Map<Wait, Long> waits = new EnumMap<>(Wait.class);
        divide(operation, beginNanos, startNanos, Wait.QUEUE, waits);
        divide(operation, startNanos, endNanos, Wait.OTHER, waits);
        return waits;
    }

    private void divide(Operation operation, long from, long to, Wait rest, Map<Wait, Long> waits) {
        long[] lost = new long[Wait.values().length];
        for (Delay delay : delays) {
            lost[delay.kind().ordinal()] += delay.within(from, to);
        }
        lost[rest.ordinal()] = to - from;
        long left = to - from;
        for (Wait kind : Wait.values()) {
            boolean isOfLog = kind == Wait.SYNC || kind == Wait.SYNC_BEHIND_FLUSH;
            long nanos = isOfLog && operation == Operation.GET ? 0 : Math.min(left, lost[kind.ordinal()]);
            if (nanos > 0) {
                waits.merge(kind, nanos, Long::sum);
                left -= nanos;
            }
        }
    }
}
