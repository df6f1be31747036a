package io.annulus.storage.cache;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/**
 * The hash table of one shard's entries, chained through the entries themselves. Its size depends only on the shard's capacity.
 * Any thread may search it without a lock. Changes require the shard's lock.
 */
final class SlotTable {

    private final AtomicReferenceArray<Cached<?>> buckets;
    private final int mask;

    /** The number of buckets must be a power of two. */
    SlotTable(int buckets) {
        this.buckets = new AtomicReferenceArray<>(buckets);
        this.mask = buckets - 1;
    }

    /** Returns the entry of a key, or null. */
    Cached<?> find(Slots<?> slots, long key, long hash) {
        Cached<?> cached = buckets.getAcquire((int) hash & mask);
        while (cached != null && !cached.isOf(slots, key)) {
            cached = cached.next();
        }
        return cached;
    }

    void add(Cached<?> cached) {
        int bucket = (int) cached.hash() & mask;
        cached.next(buckets.getPlain(bucket));
        buckets.setRelease(bucket, cached);
    }

    void remove(Cached<?> cached) {
        unlink(cached, cached.next());
    }

    /** Replaces an entry in one step, so a concurrent search finds one of the two. */
    void replace(Cached<?> cached, Cached<?> moved) {
        moved.next(cached.next());
        unlink(cached, moved);
    }

    /** Visits all entries. The visitor may remove the entry that it is given. */
    void forEach(Consumer<Cached<?>> visitor) {
        for (int bucket = 0; bucket <= mask; bucket++) {
            for (Cached<?> cached = buckets.getAcquire(bucket); cached != null; cached = cached.next()) {
                visitor.accept(cached);
            }
        }
    }

    /** The entry keeps its link, so a search that has reached it still finds the rest of the chain. */
    private void unlink(Cached<?> cached, Cached<?> successor) {
        int bucket = (int) cached.hash() & mask;
        Cached<?> previous = buckets.getPlain(bucket);
        if (previous == cached) {
            buckets.setRelease(bucket, successor);
        } else {
            while (previous.next() != cached) {
                previous = previous.next();
            }
            previous.next(successor);
        }
        cached.invalidate();
    }
}
