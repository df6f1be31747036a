package io.annulus.jcache;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.event.EventType;

/**
 * Applies operations to single entries atomically. One that calls a loader, a writer or a processor holds the entry meanwhile, and runs once. Any other
 * stores its result by compare-and-set and starts again if another node was faster. Any thread.
 */
final class Entries<K, V> {
    /** How an operation counts, and what it calls. */
    enum Kind {
        /** It counts as a hit or a miss, and calls the loader on a miss. */
        LOADS,
        /** It counts, and calls a processor. */
        PROCESSES,
        /** The same, but the processor only loads a missing value, so its result is valid even if it is not stored. */
        FILLS,
        /** It counts, and calls the writer if it changes the entry. */
        READS,
        /** The same, but it does not count. */
        BLIND,
        /** It does not count, and the loader or writer has already been called. */
        BATCHED
    }

    private final CompleteConfiguration<K, V> configuration;
    private final CacheStore store;
    private final Serializer serializer;
    private final Integration<K, V> integration;
    private final Listeners<K, V> listeners;
    private final Statistics statistics;
    private final Expiry expiry;
    private final Turns turns;
    private final Names names;
    private final BlindWrites blind;
    private final Set<ByteBuffer> extending = ConcurrentHashMap.newKeySet();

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
        this.expiry = new Expiry(configuration.getExpiryPolicyFactory().create(), store::nowMillis);
        this.turns = new Turns(store);
        this.names = new Names(store, turns, serializer);
        this.blind = new BlindWrites(store, expiry, statistics);
    }

    Integration<K, V> integration() {
        return integration;
    }

    Turns turns() {
        return turns;
    }

    BlindWrites blind() {
        return blind;
    }

    /** Whether no code of the application sees a put or a removal. */
    boolean isUnobserved() {
        return !integration.hasWriter() && listeners.isEmpty() && Expiry.isStandard(expiry.policy());
    }

    /** Whether a record has a value that a reader would get. */
    boolean isLive(Stored stored) {
        return slotOf(null, stored).existed;
    }

    Name nameOf(K key) {
        return names.of(key);
    }

    /** Empty if its class has changed. */
    Optional<K> keyOf(Stored stored) {
        return Casts.unchecked(serializer.decode(stored.name().key()).filter(configuration.getKeyType()::isInstance));
    }

    /** Empty if its class has changed. */
    Optional<V> decode(byte[] value) {
        return Casts.unchecked(serializer.decode(value).filter(configuration.getValueType()::isInstance));
    }

    /** @throws CacheException if the value cannot be stored */
    byte[] encode(Name name, V value) {
        byte[] bytes = serializer.encodeValue(value);
        store.checkSize(name, bytes);
        return bytes;
    }

    /** @throws ClassCastException if key or value are not of the configured types */
    void check(K key, V value) {
        configuration.getKeyType().cast(Objects.requireNonNull(key, "key"));
        configuration.getValueType().cast(Objects.requireNonNull(value, "value"));
    }

    Slot<K, V> slotOf(K key, Stored stored) {
        return new Slot<>(this, key, stored, store.nowMillis());
    }

    /** The entry for a reader, from a record that was just read. */
    Slot<K, V> look(K key, Stored read) {
        return slotOf(key, turns.visible(read));
    }

    Slot<K, V> look(K key) {
        return look(key, store.read(nameOf(key)));
    }

    /** As {@link #look(Object)}, but from the near cache if that has a live copy. No absent or held entry is copied. */
    Slot<K, V> lookNear(K key, Predicate<Object> mustBeCurrent) {
        if (store.near().isEmpty()) {
            return look(key);
        }
        NearCache near = store.near().get();
        Name name = nameOf(key);
        return near.find(name)
                .map(copy -> slotOf(key, copy))
                .filter(slot -> slot.existed)
                .orElseGet(() -> near.load(
                        name,
                        () -> look(key, store.read(name)),
                        slot -> Optional.of(slot.stored)
                                .filter(stored -> slot.existed
                                        && stored.guard().equals(Guard.NONE)
                                        && !mustBeCurrent.test(slot.peek()))));
    }

    /** Applies an operation that only reads an entry which exists. Readers of a hot key do not queue. */
    <R> R read(Supplier<Slot<K, V>> look, Kind kind, Function<Slot<K, V>, R> operation) {
        long startNanos = System.nanoTime();
        Slot<K, V> slot = look.get();
        Name name = slot.stored.name();
        if (!slot.existed && (slot.hasExpired() || callsOut(slot, kind))) {
            return apply(slot.getKey(), kind, operation);
        }
        R result = operation.apply(slot);
        Optional<Stored> extended = slot.existed ? expiry.afterAccess(slot.stored) : Optional.empty();
        if (extended.isPresent() && extending.add(name.id())) {
            try {
                // A write that gets there first sets the expiry itself.
                store.write(extended.get());
            } finally {
                extending.remove(name.id());
            }
        }
        statistics.read(slot.existed, System.nanoTime() - startNanos);
        return result;
    }

    /** The record of a missing entry once it marks a load. Concurrent loads share a mark. */
    Optional<Stored> markLoad(K key) {
        Name name = nameOf(key);
        store.refresh();
        Stored found = Stored.absent(name);
        for (Patience patience = new Patience(store); ; patience.check()) {
            Stored now = found.at(store.nowMillis());
            if (now.guard().isHeld() || slotOf(key, now).existed) {
                return Optional.empty();
            }
            if (now.guard().marksLoad()) {
                return Optional.of(now);
            }
            found = store.write(now.emptied().with(now.guard().markingLoad(store.nowMillis())))
                    .current();
        }
    }

    void put(K key, V value) {
        Name name = nameOf(key);
        try (Turn turn = turns.enter(name)) {
            if (!isUnobserved()
                    || turn.hold().isPresent()
                    || !blind.put(List.of(Map.entry(name, value)), this::encode).get(0)) {
                apply(key, turn, Kind.BLIND, slot -> {
                    slot.setValue(value);
                    return value;
                });
            }
        }
    }

    <R> R apply(K key, Kind kind, Function<Slot<K, V>, R> operation) {
        try (Turn turn = turns.enter(nameOf(key))) {
            return apply(key, turn, kind, operation);
        }
    }

    <R> R apply(K key, Turn turn, Kind kind, Function<Slot<K, V>, R> operation) {
        long startNanos = System.nanoTime();

        for (Patience patience = new Patience(store); ; patience.check()) {
            Slot<K, V> slot = slotOf(key, turn.read());
            boolean mayWrite = integration.hasWriter() && kind != Kind.LOADS && kind != Kind.BATCHED;
            Guard.Use use = mayWrite ? Guard.Use.WRITING : Guard.Use.READING;
            if (callsOut(slot, kind) && !turn.take(slot.stored, use)) {
                continue;
            }
            R result = operation.apply(slot);
            Optional<byte[]> value = slot.newValue().map(it -> encode(slot.stored.name(), it));
            if (mayWrite && slot.writes()) {
                if (!turn.take(slot.stored, use)) {
                    continue;
                }
                writeThrough(slot, turn);
            }
            Optional<Runnable> announce = commit(slot, value, turn, kind, startNanos);
            if (announce.isPresent()) {
                if (kind != Kind.BLIND && kind != Kind.BATCHED) {
                    statistics.read(slot.existed, System.nanoTime() - startNanos);
                }
                announce.get().run();
                return result;
            }
        }
    }

    void close() {
        integration.close();
        expiry.close();
        store.near().ifPresent(NearCache::invalidateAll);
    }

    private boolean callsOut(Slot<K, V> slot, Kind kind) {
        return kind == Kind.PROCESSES
                || kind == Kind.FILLS
                || kind == Kind.LOADS && !slot.existed && integration.readsThrough();
    }

    private void writeThrough(Slot<K, V> slot, Turn turn) {
        Hold hold = turn.hold().orElseThrow();
        hold.beforeWriter();
        integration.write(slot.getKey(), slot.peek()).ifPresent(failure -> {
            hold.writerFailed();
            throw failure;
        });
    }

    /** Returns what counts and announces the change, or empty if the operation must start again. */
    private Optional<Runnable> commit(Slot<K, V> slot, Optional<byte[]> value, Turn turn, Kind kind, long startNanos) {
        Optional<Hold> hold = turn.hold();
        boolean isChangedByCallback = hold.isPresent() && hold.get().content() != slot.stored;
        Optional<Stored> next = isChangedByCallback && !slot.writes() ? Optional.empty() : successorOf(slot, value);
        if (next.isPresent() && turn.write(next.get())) {
            if (slot.writes()) {
                hold.ifPresent(Hold::storedWrite);
            }

            return Optional.of(() -> announce(slot, next.get(), startNanos));
        }
        boolean onlyLoads = kind == Kind.FILLS && !integration.hasWriter();
        if (slot.writes() && hold.isPresent() && !onlyLoads) {
            throw hold.get().lost();
        }
        boolean repeats = hold.isEmpty() && (slot.writes() || value.isPresent());
        return repeats ? Optional.empty() : Optional.of(() -> {});
    }

    /** Empty if the record stays as it is. */
    private Optional<Stored> successorOf(Slot<K, V> slot, Optional<byte[]> value) {
        Stored stored = slot.stored;
        return switch (slot.change()) {
            case NONE -> slot.hasExpired() ? Optional.of(stored.emptied()) : Optional.empty();
            case ACCESS -> expiry.afterAccess(stored);
            case REMOVE -> Optional.of(stored.emptied());
            case LOAD, WRITE -> {
                long millis = slot.existed ? expiry.afterUpdate(stored) : expiry.afterCreation();
                yield Optional.of(!slot.existed && millis == 0 ? stored.emptied() : stored.with(value, millis));
            }
        };
    }

    private void announce(Slot<K, V> slot, Stored next, long startNanos) {
        if (slot.hasExpired()) {
            listeners.fire(EventType.EXPIRED, slot.getKey(), slot::storedValue, slot::storedValue);
        }
        if (slot.change() == Slot.Change.REMOVE && slot.existed) {
            statistics.removed(System.nanoTime() - startNanos);
            listeners.fire(EventType.REMOVED, slot.getKey(), slot::storedValue, slot::storedValue);
        } else if (slot.newValue().isPresent() && next.value().isPresent()) {
            if (slot.writes()) {
                statistics.put(System.nanoTime() - startNanos);
            }
            listeners.fire(
                    slot.existed ? EventType.UPDATED : EventType.CREATED,
                    slot.getKey(),
                    () -> next.value().flatMap(this::decode).orElseGet(slot::peek),
                    () -> slot.existed ? slot.storedValue() : null);
        }
    }
}
