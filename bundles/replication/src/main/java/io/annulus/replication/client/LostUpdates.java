package io.annulus.replication.client;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.MapLosses;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.TimeSource;
import io.annulus.api.version.Dot;
import io.annulus.spi.health.MapObserver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Counts the updates that typed maps lose on this node. A sibling does not show which call wrote it, so the node remembers the keys that it
 * computes. Any thread; this object's monitor guards all state.
 */
public final class LostUpdates {
    /** Of computed keys, and of counted siblings. The least recently used are forgotten. */
    private static final int MOST_REMEMBERED = 8_192;

    private static final long REPORTED_NANOS = TimeUnit.HOURS.toNanos(1);

    private record Key(String keyspace, Token token) {}

    private record Version(Key key, Dot dot) {}

    private static final class Computed {
        long writes;

        /** What the last of those writes had read. */
        long replacedTag;
    }

    private static final class Counts {
        long siblings;
        long computes;
        long lostNanos;
    }

    private final TimeSource time;
    private final Map<String, Counts> counts = new TreeMap<>();
    private final Map<Key, Computed> computed = new LinkedHashMap<>();

    /** Whether a discarded sibling also counts as a lost compute. */
    private final Map<Version, Boolean> counted = new LinkedHashMap<>();

    LostUpdates(TimeSource time) {
        this.time = time;
    }

    public MapObserver observerOf(KeyspaceSettings keyspace) {
        return new MapObserver() {
            @Override
            public BiConsumer<ReadResult, WriteResult> computing(byte[] key) {
                return onComputing(new Key(keyspace.name(), Token.of(key)), keyspace.mode());
            }

            @Override
            public void discarded(byte[] key, Dot sibling) {
                onDiscarded(new Version(new Key(keyspace.name(), Token.of(key)), sibling));
            }
        };
    }

    public synchronized MapLosses of(String keyspace) {
        Counts own = counts.getOrDefault(keyspace, new Counts());
        return new MapLosses(keyspace, own.siblings, own.computes);
    }

    public synchronized List<Problem> problems() {
        return counts.entrySet().stream()
                .filter(entry ->
                        entry.getValue().computes > 0 && time.nanos() - entry.getValue().lostNanos < REPORTED_NANOS)
                .map(entry -> Problem.degraded(
                        Problem.LOST_UPDATES,
                        "TypedMap.compute has lost updates in keyspace '" + entry.getKey()
                                + "' within the last hour: of concurrent writes to a key, only one was kept."
                                + " Use a keyspace with mode = linearizable, or a CRDT such as a counter."))
                .toList();
    }

    /** Last-write-wins leaves no siblings. A loss shows when two overlapping computes replace the same value, or a replica has a later one. */
    private synchronized BiConsumer<ReadResult, WriteResult> onComputing(Key key, KeyspaceMode mode) {
        Computed state = computed.getOrDefault(key, new Computed());
        remember(computed, key, state);
        long earlierWrites = state.writes;
        return (seen, written) -> {
            if (mode == KeyspaceMode.LAST_WRITE_WINS) {
                long tag = seen.tag();
                synchronized (this) {
                    if (written.discarded() || state.writes > earlierWrites && state.replacedTag == tag) {
                        countLoss(key);
                    }
                    state.writes++;
                    state.replacedTag = tag;
                }
            }
        };
    }

    private synchronized void onDiscarded(Version sibling) {
        boolean wasLoss = counted.getOrDefault(sibling, false);
        boolean isLoss = computed.containsKey(sibling.key());
        countsOf(sibling.key()).siblings += counted.containsKey(sibling) ? 0 : 1;
        if (isLoss && !wasLoss) {
            countLoss(sibling.key());
        }
        remember(counted, sibling, isLoss || wasLoss);
    }

    private void countLoss(Key key) {
        Counts own = countsOf(key);
        own.computes++;
        own.lostNanos = time.nanos();
    }

    private Counts countsOf(Key key) {
        return counts.computeIfAbsent(key.keyspace(), any -> new Counts());
    }

    private static <K, V> void remember(Map<K, V> recent, K key, V value) {
        recent.remove(key);
        recent.put(key, value);
        if (recent.size() > MOST_REMEMBERED) {
            recent.remove(recent.keySet().iterator().next());
        }
    }
}
