package io.annulus.storage.cache;

/** Something in the cache. */
final class Cached<T extends Content<T>> {

    private static final byte MOST_USES = 3;

    private final Slots<T> slots;
    private final long key;
    private final Slab slab;

    /** The next entry in its bucket of the {@link SlotTable}. Written under the shard's lock, read by lookups. */
    private volatile Cached<?> next;

    /**
     * Set to null under the shard's lock before the bytes can be overwritten, and checked by lookups after they have read the bytes. A slab keeps
     * its invalid entries, which must not keep their tables on the heap.
     */
    private volatile T content;

    /** Written by all readers without order: a use that is lost does no harm. */
    private byte uses;

    Cached(Slots<T> slots, long key, Slab slab, T content) {
        this.slots = slots;
        this.key = key;
        this.slab = slab;
        this.content = content;
    }

    boolean isOf(Slots<?> owner, long number) {
        return key == number && slots == owner;
    }

    long key() {
        return key;
    }

    long hash() {
        return slots.hash(key);
    }

    Cached<?> next() {
        return next;
    }

    void next(Cached<?> cached) {
        next = cached;
    }

    /** Whether it has not been evicted, moved or dropped. */
    boolean isCurrent() {
        return content != null;
    }

    void invalidate() {
        content = null;
    }

    /** Copies it to the end of a queue, which has room, and returns the copy. */
    Cached<T> copyTo(SlabQueue queue, int usesLeft) {
        Cached<T> moved = queue.add(slots, key, content);
        moved.uses = (byte) usesLeft;
        return moved;
    }

    /** Where its bytes are. */
    Slab slab() {
        return slab;
    }

    /** Null unless the entry is current. */
    T content() {
        return content;
    }

    /** Counts a use; any thread. */
    void touch() {
        if (uses < MOST_USES) {
            uses++;
        }
    }

    int uses() {
        return uses;
    }
}
