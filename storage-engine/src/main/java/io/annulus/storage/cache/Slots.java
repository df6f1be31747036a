package io.annulus.storage.cache;

import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cached contents of one type of one file. The entries are in the hash tables of the cache, so a file needs no memory for
 * contents that are not cached. Lookups are served to any thread; what fills or empties it runs on threads that read or
 * delete files.
 *
 * @param <T> what is cached
 */
public final class Slots<T extends Content<T>> {

    /** In place of a count: keys may be any numbers. */
    static final int ANY_KEYS = -1;

    private final BlockCache cache;
    private final long seed;
    private final Class<T> type;
    private final int count;
    private final boolean isCounted;

    /** Whether anything was offered. Set by threads that read the file, read by the thread that releases it. */
    private volatile boolean isUsed;

    Slots(BlockCache cache, long file, Class<T> type, int count, boolean isCounted) {
        this.cache = cache;
        this.seed = mix(file * 31 + type.getName().hashCode());
        this.type = type;
        this.count = count;
        this.isCounted = isCounted;
    }

    /**
     * Uses what is cached under a key, and tells what came of it; empty when nothing is cached there.
     *
     * @param use has no effect but its result; it may be run again, on bytes that change under it, and what comes of that does not
     *     count
     */
    public <A> Optional<A> use(long key, Function<? super T, A> use) {
        for (Cached<?> cached = at(key); cached != null; cached = at(key)) {
            T content = type.cast(cached.content());
            if (content == null) {
                continue;
            }
            A result = null;
            RuntimeException failure = null;
            try {
                result = use.apply(content);
            } catch (RuntimeException e) {
                failure = e;
            }
            // The bytes must be read before the entry is checked.
            VarHandle.acquireFence();
            if (cached.isCurrent()) {
                cached.touch();
                if (isCounted) {
                    cache.hit();
                }
                if (failure != null) {
                    throw failure;
                }
                return Optional.of(result);
            }
        }
        return Optional.empty();
    }

    /** Whether something is cached under a key; any thread. */
    public boolean has(long key) {
        return at(key) != null;
    }

    /** Offers what was read for a lookup, to be copied; the caller holds the file. */
    public void put(long key, T content) {
        if (isCounted) {
            cache.miss();
        }
        if (!isUsed) {
            isUsed = true;
        }
        cache.shard(hash(key)).put(this, key, content);
    }

    /** Drops all that is cached of the file, once nobody holds it. */
    public void clear() {
        if (!isUsed) {
            return;
        }
        if (count == ANY_KEYS) {
            cache.forEach(cached -> {
                if (cached.isOf(this, cached.key())) {
                    drop(cached.key());
                }
            });
        }
        for (int key = 0; key < count; key++) {
            drop(key);
        }
    }

    long hash(long key) {
        return mix(seed + key);
    }

    private void drop(long key) {
        if (has(key)) {
            cache.shard(hash(key)).remove(this, key);
        }
    }

    private Cached<?> at(long key) {
        long hash = hash(key);
        return cache.shard(hash).find(this, key, hash);
    }

    /** Fibonacci hashing, with the upper half folded into the lower half, which selects the bucket. */
    private static long mix(long value) {
        long product = value * 0x9e3779b97f4a7c15L;
        return product ^ product >>> Integer.SIZE;
    }
}
