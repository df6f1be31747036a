package io.annulus.ring;

import io.annulus.ring.witness.Fork;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The restores of all nodes in the history of a ring. Each forks the history, and epochs order only the rings of one branch. Pure.
 *
 * <p>Agreed values: {@code restored/ID}, with the two epochs of its {@link Fork}. The id is the wall time in milliseconds, raised above
 * the earlier ids.
 *
 * @param forks by id
 */
record Restores(NavigableMap<Long, Fork> forks) {

    private static final String PREFIX = "restored/";

    static Restores of(RingValue ring) {
        NavigableMap<Long, Fork> forks = new TreeMap<>();
        ring.agreed().under(PREFIX).forEach((id, text) -> {
            String[] epochs = text.split(" ");
            forks.put(Long.parseLong(id), new Fork(Long.parseLong(epochs[0]), Long.parseLong(epochs[1])));
        });
        return new Restores(forks);
    }

    /** A restored ring at a later epoch, with the record of its restore. */
    static RingValue resumed(RingValue ring, long epoch, long nowMillis) {
        long id = Math.max(nowMillis, of(ring).lastId() + 1);
        return ring.at(epoch, ring.level()).with(ring.agreed().with(PREFIX + id, ring.epoch() + " " + epoch));
    }

    /** Whether a ring is of a branch that these restores have left. */
    boolean discard(RingValue ring) {
        Restores known = of(ring);
        return !forks.keySet().containsAll(known.forks.keySet())
                || forks.tailMap(known.lastId(), false).values().stream()
                        .anyMatch(fork -> fork.restoredEpoch() < ring.epoch());
    }

    /** 0 if there is none. */
    long lastId() {
        return forks.isEmpty() ? 0 : forks.lastKey();
    }
}
