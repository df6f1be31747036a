package io.annulus.regions.send;

import io.annulus.support.peer.Peers;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keyspaces of which the other region has refused records that it may have deleted or cannot read yet, or lacks owners. They stay out of sync, and their full sync is repeated only
 * after a rest, because it sends those records again. Owned by the event loop.
 */
final class HeldBack {
    private static final long LEAST_REST_MILLIS = 20_000;

    /** The rest is at least so many times as long as the last full sync has worked. */
    private static final int RESTS = 20;

    private final Peers peers;
    private final Map<String, String> causes = new HashMap<>();
    private final Set<String> resting = new HashSet<>();

    private long endedNanos;
    private long restMillis = LEAST_REST_MILLIS;
    private boolean isWoken;

    HeldBack(Peers peers) {
        this.peers = peers;
    }

    Optional<String> cause(String keyspace) {
        return Optional.ofNullable(causes.get(keyspace));
    }

    void note(String keyspace, String why) {
        causes.put(keyspace, why);
    }

    boolean isResting(String keyspace) {
        return resting.contains(keyspace) && peers.millisSince(endedNanos) < restMillis;
    }

    /** Forgets the refusals, because the other region may have accepted the records. */
    void wake() {
        isWoken = true;
        causes.clear();
        resting.clear();
    }

    void syncBegan() {

        isWoken = false;
    }

    void syncEnded(Collection<String> synced, long workedMillis) {
        causes.keySet().removeAll(synced);
        resting.clear();
        if (!isWoken) {
            resting.addAll(causes.keySet());
        }
        endedNanos = peers.now();
        restMillis = Math.max(LEAST_REST_MILLIS, RESTS * workedMillis);
    }
}
