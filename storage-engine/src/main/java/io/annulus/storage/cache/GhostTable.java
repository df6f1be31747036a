package io.annulus.storage.cache;

/**
 * The ghost queue of S3-FIFO: a set-associative table of key fingerprints and their eviction times, counted in evictions. A full set
 * forgets its oldest eviction. A wrong answer only affects which queue an entry joins. Guarded by the shard's lock.
 */
final class GhostTable {

    private static final int WAYS = 4;
    private static final long FINGERPRINT = -1L << Integer.SIZE;

    private final int size;

    /** A fingerprint in the upper half and a time in the lower half. Allocated at the first eviction. */
    private long[] ghosts = {};

    private int clock;

    /** The size must be a power of two, and at least 4. */
    GhostTable(int size) {
        this.size = size;
    }

    void add(long hash) {
        if (ghosts.length == 0) {
            ghosts = new long[size];
        }
        clock++;
        int first = firstWay(hash);
        int chosen = first;
        for (int way = first; way < first + WAYS; way++) {
            if (matches(way, hash)) {
                chosen = way;
                break;
            }
            chosen = age(way) > age(chosen) ? way : chosen;
        }
        ghosts[chosen] = hash & FINGERPRINT | Integer.toUnsignedLong(clock);
    }

    /** Whether the key is among the given number of latest evictions. */
    boolean isRecent(long hash, long evictions) {
        int first = firstWay(hash);
        for (int way = first; way < Math.min(first + WAYS, ghosts.length); way++) {
            if (matches(way, hash)) {
                return age(way) < evictions;
            }
        }
        return false;
    }

    private int firstWay(long hash) {
        return (int) hash & size - WAYS;
    }

    private boolean matches(int way, long hash) {
        return ghosts[way] != 0 && ((ghosts[way] ^ hash) & FINGERPRINT) == 0;
    }

    private long age(int way) {
        return Integer.toUnsignedLong(clock - (int) ghosts[way]);
    }
}
