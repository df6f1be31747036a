package io.annulus.spring;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import javax.cache.CacheException;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;

/**
 * Adds asynchronous reads and counters to Spring's JCache adapter. Thread-safe.
 *
 * <p>An asynchronous load does not hold its entry across the cluster, because an eviction would then block a thread that the load may need.
 */
final class SharedCache extends JCacheCache {
    final LongAdder hits = new LongAdder();
    final LongAdder misses = new LongAdder();
    final LongAdder puts = new LongAdder();
    final LongAdder removals = new LongAdder();

    private final CacheThreads threads;

    /** The asynchronous loads that callers wait for. A change of the entry removes its load, whose value is then not stored. */
    private final Map<Object, CompletableFuture<Object>> loads = new ConcurrentHashMap<>();

    SharedCache(javax.cache.Cache<Object, Object> cache, boolean allowsNull, CacheThreads threads) {
        super(cache, allowsNull);
        this.threads = threads;
    }

    @Override
    protected Object lookup(Object key) {
        Object stored = super.lookup(key);
        (stored == null ? misses : hits).increment();
        return stored;
    }

    @Override
    public <T> T get(Object key, Callable<T> loader) {
        AtomicBoolean isMiss = new AtomicBoolean();
        try {
            T value = super.get(key, () -> {
                isMiss.set(true);
                misses.increment();
                return loader.call();
            });
            (isMiss.get() ? puts : hits).increment();
            return value;
        } catch (ValueRetrievalException e) {
            // An unreadable entry is not the loader's failure, and error handlers must see it.
            throw !isMiss.get() && e.getCause() instanceof CacheException unreadable ? unreadable : e;
        }
    }

    @Override
    public CompletableFuture<ValueWrapper> retrieve(Object key) {
        return threads.call(() -> get(key));
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        return retrieve(key)
                .thenCompose(hit -> hit == null ? loadOnce(key, loader) : CompletableFuture.completedFuture(hit.get()))
                .thenApply(SharedCache::asExpected);
    }

    @Override
    public void put(Object key, Object value) {
        loads.remove(key);
        super.put(key, value);
        puts.increment();
    }

    @Override
    public ValueWrapper putIfAbsent(Object key, Object value) {
        ValueWrapper present = super.putIfAbsent(key, value);
        puts.add(present == null ? 1 : 0);
        return present;
    }

    @Override
    public void evict(Object key) {
        evictIfPresent(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        loads.remove(key);
        boolean existed = super.evictIfPresent(key);
        removals.add(existed ? 1 : 0);
        return existed;
    }

    @Override
    public void clear() {
        loads.clear();
        super.clear();
    }

    @Override
    public boolean invalidate() {
        loads.clear();
        return super.invalidate();
    }

    private <T> CompletableFuture<Object> loadOnce(Object key, Supplier<CompletableFuture<T>> loader) {
        CompletableFuture<Object> load = new CompletableFuture<>();
        CompletableFuture<Object> running = loads.putIfAbsent(key, load);
        if (running != null) {
            return running;
        }
        // Another load may have ended since the caller's miss.
        threads.call(() -> super.lookup(key))
                .thenCompose(stored -> stored == null
                        ? loader.get().thenCompose(value -> threads.call(() -> fill(key, value, load)))
                        : CompletableFuture.completedFuture(fromStoreValue(stored)))
                .whenComplete((value, failure) -> {
                    loads.remove(key, load);
                    if (failure == null) {
                        load.complete(value);
                    } else {
                        load.completeExceptionally(failure);
                    }
                });
        return load;
    }

    private Object fill(Object key, Object value, CompletableFuture<Object> load) {
        if (loads.get(key) == load && getNativeCache().putIfAbsent(key, toStoreValue(value))) {
            puts.increment();
            if (loads.get(key) != load) {
                // An eviction may have overtaken the write.
                getNativeCache().remove(key);
            }
        }
        return value;
    }

    /** Spring's contract has the caller vouch for the type, and its own caches make the unchecked cast for that. */
    private static <T> T asExpected(Object value) {
        Cache holder = new ConcurrentMapCache("");
        holder.put("", value);
        return holder.get("", (Class<T>) null);
    }
}
