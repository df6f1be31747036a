package io.annulus.support.limit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Counts events by key, and forgets a key some time after its last event. When it is full, the quietest key goes. Any thread. */
public final class RecentCounts<K> {
    private record Count(long events, long lastNanos) {}

    private final Map<K, Count> counts = new LinkedHashMap<>();
    private final int mostKeys;
    private final long keepNanos;
    private final LongSupplier nanos;

    public RecentCounts(int mostKeys, Duration keep, LongSupplier nanos) {
        this.mostKeys = mostKeys;
        this.keepNanos = keep.toNanos();
        this.nanos = nanos;
    }

    public synchronized void add(K key) {
        long events = of(key) + 1;
        counts.remove(key);
        counts.put(key, new Count(events, nanos.getAsLong()));
        if (counts.size() > mostKeys) {
            counts.remove(counts.keySet().iterator().next());
        }
    }

    public synchronized long of(K key) {
        Count count = counts.get(key);
        return count == null || nanos.getAsLong() - count.lastNanos() >= keepNanos ? 0 : count.events();
    }

    public synchronized Map<K, Long> all() {
        return counts.keySet().stream().filter(key -> of(key) > 0).collect(Collectors.toMap(key -> key, this::of));
    }
}
