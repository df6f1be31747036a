package io.annulus.storage.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Blocks and records that were read from files, within a bound of bytes. A hit takes no lock. Each entry belongs to a
 * {@link CacheShard}, which decides what stays.
 *
 * <p>Contents are copied into arrays that are used again and again: what a lookup finds counts only if the entry is still
 * current afterwards, as with a sequence lock (Boehm, "Can Seqlocks Get Along With Programming Language Memory Models?",
 * MSPC 2012).
 */
public final class BlockCache {

    private static final int MOST_SHARDS = 8;

    /** Leaves the top three bits of a hash. */
    private static final int SHARD_SHIFT = 61;

    /** Pinned index pages may take this fraction of the capacity in addition to it. */
    private static final int PINNED_PART = 8;

    private final CacheShard[] shards;

    /** Lowered by threads that read index pages, raised by threads that release tables. */
    private final AtomicLong pinnableBytes;

    private final Tally hits = new Tally();
    private final Tally misses = new Tally();

    /**
     * What it did and what it holds.
     *
     * @param hits lookups of what was there
     * @param misses blocks and records that were read from a file for a lookup
     * @param evictions what made room for others
     * @param bytes that it holds now
     * @param heapBytes that it has allocated, including the space of blocks whose files are gone
     */
    public record Figures(long hits, long misses, long evictions, long bytes, long heapBytes) {}

    /** An empty cache; 0 bytes keep nothing. */
    public BlockCache(long bytes) {
        int count = Integer.highestOneBit((int) Math.max(1, Math.min(MOST_SHARDS, bytes / CacheShard.WANTED_BYTES)));
        pinnableBytes = new AtomicLong(bytes / PINNED_PART);
        shards = new CacheShard[count];
        for (int i = 0; i < count; i++) {
            shards[i] = new CacheShard(bytes / count);
        }
    }

    /** Any thread; the parts are not of one moment. */
    public Figures figures() {
        long evictions = 0;
        long bytes = 0;
        long heapBytes = 0;
        for (CacheShard shard : shards) {
            evictions += shard.evictions();
            bytes += shard.bytes();
            heapBytes += shard.heapBytes();
        }
        return new Figures(hits.sum(), misses.sum(), evictions, bytes, heapBytes);
    }

    /** Slots of a file for so many contents, which are numbered from 0 on. */
    public <T extends Content<T>> Slots<T> slots(long file, Class<T> type, int count) {
        return new Slots<>(this, file, type, count, true);
    }

    /** Slots of a file for contents under any numbers. */
    public <T extends Content<T>> Slots<T> slots(long file, Class<T> type) {
        return new Slots<>(this, file, type, Slots.ANY_KEYS, true);
    }

    /** Slots for the index pages of a file, numbered from 0. They do not count as hits or misses. */
    public <T extends Content<T>> Slots<T> indexSlots(long file, Class<T> type, int count) {
        return new Slots<>(this, file, type, count, false);
    }

    /** Takes bytes from the allowance for index pages that are kept outside the cache; false if too few are left. Any thread. */
    public boolean tryPin(long bytes) {
        for (long left = pinnableBytes.get(); left >= bytes; left = pinnableBytes.get()) {
            if (pinnableBytes.compareAndSet(left, left - bytes)) {
                return true;
            }
        }
        return false;
    }

    /** Returns bytes to that allowance. */
    public void unpin(long bytes) {
        pinnableBytes.addAndGet(bytes);
    }

    void forEach(Consumer<Cached<?>> visitor) {
        for (CacheShard shard : shards) {
            shard.forEach(visitor);
        }
    }

    void hit() {
        hits.increment();
    }

    void miss() {
        misses.increment();
    }

    CacheShard shard(long hash) {
        return shards[(int) (hash >>> SHARD_SHIFT) & shards.length - 1];
    }
}
