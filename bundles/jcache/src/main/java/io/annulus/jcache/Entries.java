package io.annulus.jcache;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.cache.CacheException;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.event.EventType;
import javax.cache.expiry.Duration;
import javax.cache.expiry.ExpiryPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies operations to entries atomically: it reads one, runs the operation, and stores the result by compare-and-set. If another node was
 * faster, it starts again, so loaders, writers and processors may be called more than once. Any thread.
 */
final class Entries<K, V> {
    /** How an operation counts and reaches the writer. */
    enum Kind {
        /** It counts as a hit or a miss. */
        READS,
        /** It does not. */
        BLIND,
        /** It does not, and the writer has already been called. */
        WRITTEN
    }

    private static final Logger LOG = LoggerFactory.getLogger(Entries.class);
    private static final long CONTENTION_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Orders this node's operations on one key. */
    private record Turn(ReentrantLock lock, int users) {}

    private final CompleteConfiguration<K, V> configuration;
    private final CacheStore store;
    private final Serializer serializer;
    private final Integration<K, V> integration;
    private final Listeners<K, V> listeners;
    private final Statistics statistics;
    private final ExpiryPolicy expiry;
    private final Map<ByteBuffer, Turn> turns = new ConcurrentHashMap<>();

    Entries(
            CompleteConfiguration<K, V> configuration,
            CacheStore store,
            Serializer serializer,
            Listeners<K, V> listeners,
            Statistics statistics) {
        this.configuration = configuration;
        this.store = store;
        this.serializer = serializer;
        this.integration = new Integration<>(configuration);
        this.listeners = listeners;
        this.statistics = statistics;
        this.expiry = configuration.getExpiryPolicyFactory().create();
    }

    Integration<K, V> integration() {
        return integration;
    }

    <T> T decode(byte[] bytes) {
        return Casts.unchecked(serializer.decode(bytes));
    }

    byte[] encodeKey(K key) {
        return serializer.encode(Objects.requireNonNull(key, "key"));
    }

    /** @throws ClassCastException if key or value are not of the configured types */
    void check(K key, V value) {
        configuration.getKeyType().cast(Objects.requireNonNull(key, "key"));
        configuration.getValueType().cast(Objects.requireNonNull(value, "value"));
    }

    <R> R apply(K key, Kind kind, Function<Slot<K, V>, R> operation) {
        byte[] name = encodeKey(key);
        return inTurn(name, () -> apply(key, store.read(name), kind, operation));
    }

    /** The same for an entry that was just read. */
    <R> R applyTo(K key, CacheStore.Stored read, Kind kind, Function<Slot<K, V>, R> operation) {
        return inTurn(read.key(), () -> apply(key, read, kind, operation));
    }

    void close() {
        integration.close();
        Integration.closeIfCloseable(expiry);
    }

    /** Without loaders, writers and listeners nobody can see the order, and readers of a hot key need not queue. */
    private <R> R inTurn(byte[] key, Supplier<R> task) {
        if (integration.isEmpty() && listeners.isEmpty()) {
            return task.get();
        }
        ByteBuffer name = ByteBuffer.wrap(key);
        ReentrantLock lock = turns.merge(
                        name, new Turn(new ReentrantLock(), 1), (turn, one) -> new Turn(turn.lock(), turn.users() + 1))
                .lock();
        lock.lock();
        try {
            return task.get();
        } finally {
            lock.unlock();
            turns.compute(name, (same, turn) -> turn.users() == 1 ? null : new Turn(lock, turn.users() - 1));
        }
    }

    private <R> R apply(K key, CacheStore.Stored first, Kind kind, Function<Slot<K, V>, R> operation) {
        long startNanos = System.nanoTime();
        boolean hasLostAWrite = false;
        for (CacheStore.Stored stored = first; ; stored = store.read(first.key())) {
            Slot<K, V> slot = new Slot<>(this, key, stored);
            R result = operation.apply(slot);
            boolean writes = slot.change() == Slot.Change.WRITE || slot.change() == Slot.Change.REMOVE;
            Optional<Runnable> announce = commit(slot, kind, startNanos);
            if (announce.isPresent()) {

                if (hasLostAWrite && !writes) {
                    // The writer has a value that the cache never had.
                    Optional.ofNullable(slot.peek())
                            .ifPresentOrElse(winner -> integration.write(key, winner), () -> integration.delete(key));
                }
                if (kind == Kind.READS) {
                    statistics.read(slot.existed, System.nanoTime() - startNanos);
                }
                announce.get().run();
                return result;
            }
            hasLostAWrite |= writes;
            if (System.nanoTime() - startNanos > CONTENTION_NANOS) {
                throw new CacheException(
                        "Other writes kept changing key " + key + " for 30 s. The operation was not applied; retry.");
            }
        }
    }

    /** Returns what counts and announces the change, or empty if the entry has changed meanwhile. */
    private Optional<Runnable> commit(Slot<K, V> slot, Kind kind, long startNanos) {
        CacheStore.Stored stored = slot.stored;
        Runnable expired = () -> {
            if (!slot.existed && stored.value().isPresent()) {
                listeners.fire(EventType.EXPIRED, slot.getKey(), slot::storedValue, slot::storedValue);
            }
        };
        return switch (slot.change()) {
            case NONE ->
                Optional.of(
                        !slot.existed
                                        && stored.value().isPresent()
                                        && store.write(stored, Optional.empty(), CacheStore.NEVER)
                                ? expired
                                : () -> {});
            case ACCESS -> {
                // A write that gets there first sets the expiry itself.
                expiryOf(expiry::getExpiryForAccess).ifPresent(millis -> store.write(stored, stored.value(), millis));
                yield Optional.of(() -> {});
            }
            case LOAD, WRITE -> put(slot, kind, startNanos, expired);
            case REMOVE -> remove(slot, kind, startNanos, expired);
        };
    }

    private Optional<Runnable> put(Slot<K, V> slot, Kind kind, long startNanos, Runnable expired) {
        byte[] value = serializer.encode(slot.peek());
        store.checkSize(slot.stored.key(), value);
        boolean isLoaded = slot.change() == Slot.Change.LOAD;
        if (!isLoaded && kind != Kind.WRITTEN) {
            integration.write(slot.getKey(), slot.peek());
        }
        long expiryMillis = slot.existed
                ? expiryOf(expiry::getExpiryForUpdate).orElse(slot.stored.expiryMillis())
                : expiryOf(expiry::getExpiryForCreation).orElse(CacheStore.NEVER);
        if (!slot.existed && expiryMillis == 0) {
            return Optional.of(() -> {});
        }
        if (!store.write(slot.stored, Optional.of(value), expiryMillis)) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            if (!isLoaded) {
                statistics.put(System.nanoTime() - startNanos);
            }
            expired.run();
            listeners.fire(
                    slot.existed ? EventType.UPDATED : EventType.CREATED,
                    slot.getKey(),
                    () -> decode(value),
                    () -> slot.existed ? slot.storedValue() : null);
        });
    }

    private Optional<Runnable> remove(Slot<K, V> slot, Kind kind, long startNanos, Runnable expired) {
        if (kind != Kind.WRITTEN) {
            integration.delete(slot.getKey());
        }
        if (slot.stored.value().isPresent() && !store.write(slot.stored, Optional.empty(), CacheStore.NEVER)) {
            return Optional.empty();
        }
        return Optional.of(
                !slot.existed
                        ? expired
                        : () -> {
                            statistics.removed(System.nanoTime() - startNanos);
                            listeners.fire(EventType.REMOVED, slot.getKey(), slot::storedValue, slot::storedValue);
                        });
    }

    /** The wall time of the expiry, 0 for at once, or empty to leave it. The specification has a failing policy fall back to a default. */
    private static OptionalLong expiryOf(Supplier<Duration> policy) {
        Duration duration;
        try {
            duration = policy.get();
        } catch (RuntimeException e) {
            LOG.warn("An expiry policy failed, so the entry's expiry stays as it is.", e);
            return OptionalLong.empty();
        }
        if (duration == null || duration.isZero()) {
            return duration == null ? OptionalLong.empty() : OptionalLong.of(0);
        }
        long millis = duration.getAdjustedTime(System.currentTimeMillis());
        return OptionalLong.of(millis < 0 ? CacheStore.NEVER : millis);
    }
}
