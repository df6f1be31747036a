package io.annulus.jcache;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.cache.integration.CacheWriterException;

/**
 * Operations on many entries. Each batch of keys is held during its one call of the loader or writer. All nodes take entries in the order of their names,
 * so batches cannot deadlock. Any thread.
 */
record Batches<K, V>(Entries<K, V> entries, Integration<K, V> integration) {

    void put(Map<? extends K, ? extends V> given) {
        // A concurrent or weak map may lose keys meanwhile.
        Map<K, V> values = new LinkedHashMap<>(given);
        if (!integration.hasWriter()) {
            withoutWriter(
                    List.copyOf(values.keySet()),
                    named -> entries.blind().put(named, (name, key) -> entries.encode(name, values.get(key))),
                    key -> entries.put(key, values.get(key)));
            return;
        }
        values.forEach((key, value) -> entries.encode(entries.nameOf(key), value));
        write(
                List.copyOf(values.keySet()),
                left -> integration.writeAll(left, values::get),
                slot -> slot.setValue(values.get(slot.getKey())));
    }

    void remove(List<K> keys) {
        if (integration.hasWriter()) {
            write(keys, integration::deleteAll, Slot::remove);
            return;
        }
        withoutWriter(
                keys,
                named -> entries.blind()
                        .remove(named.stream().map(Map.Entry::getKey).toList(), entries::isLive),
                key -> entries.apply(key, Entries.Kind.BLIND, operationOf(Slot::remove)));
    }

    /** @param together changes unobserved entries, and returns which are done */
    private void withoutWriter(
            List<K> keys, Function<List<Map.Entry<Name, K>>, List<Boolean>> together, Consumer<K> alone) {
        CacheStore.batches(keys, entries.blind().batchKeys()).forEach(batch -> {
            if (!entries.isUnobserved()) {
                batch.forEach(alone);
                return;
            }
            // Of arrays with the same content, the last counts.
            Map<ByteBuffer, Map.Entry<Name, K>> named = new LinkedHashMap<>();
            batch.stream()
                    .map(key -> Map.entry(entries.nameOf(key), key))
                    .forEach(each -> named.put(each.getKey().id(), each));
            Iterator<Boolean> done = together.apply(List.copyOf(named.values())).iterator();
            named.values().stream()
                    .filter(any -> !done.next())
                    .map(Map.Entry::getValue)
                    .forEach(alone);
        });
    }

    private Function<Slot<K, V>, Boolean> operationOf(Consumer<Slot<K, V>> change) {
        return slot -> {
            change.accept(slot);
            return true;
        };
    }

    /** Loads the keys whose entries meet a condition once they are held, and returns the values of all keys. */
    Map<K, V> load(List<K> keys, Predicate<Slot<K, V>> condition) {
        Map<K, V> found = new HashMap<>();
        holding(keys, Guard.Use.READING, held -> {
            Map<K, V> loaded = integration.loadAll(held.keySet().stream()
                    .filter(key ->
                            condition.test(entries.slotOf(key, held.get(key).read())))
                    .toList());
            held.forEach((key, turn) -> found.put(key, entries.apply(key, turn, Entries.Kind.BATCHED, slot -> {
                if (loaded.containsKey(key) && condition.test(slot)) {
                    slot.load(loaded.get(key));
                }
                return slot.peek();
            })));
        });
        found.values().removeIf(Objects::isNull);
        return found;
    }

    /** @param writer if it fails, leaves the keys that it has not written */
    private void write(
            List<K> keys, Function<Set<K>, Optional<CacheWriterException>> writer, Consumer<Slot<K, V>> change) {
        holding(keys, Guard.Use.WRITING, held -> {
            held.values().forEach(turn -> turn.hold().ifPresent(Hold::beforeWriter));
            Set<K> left = new LinkedHashSet<>(held.keySet());
            Optional<CacheWriterException> failure = writer.apply(left);
            held.forEach((key, turn) -> {
                if (failure.isPresent() && left.contains(key)) {
                    turn.hold().ifPresent(Hold::writerFailed);
                } else if (turn.hold().map(Hold::isBehindDatabase).orElse(true)) {
                    // Otherwise a listener of an earlier key has changed this one again.
                    entries.apply(key, turn, Entries.Kind.BATCHED, operationOf(change));
                }
            });
            if (failure.isPresent()) {
                throw failure.get();
            }
        });
    }

    /** The action gets the keys in the caller's order. Of arrays with the same content, it gets only the last. */
    private void holding(List<K> keys, Guard.Use use, Consumer<Map<K, Turn>> action) {
        CacheStore.batches(keys).forEach(batch -> {
            Map<Name, K> sorted = new TreeMap<>(Comparator.comparing(Name::id));
            batch.forEach(key -> sorted.put(entries.nameOf(key), key));
            Map<K, Turn> taken = new IdentityHashMap<>();
            try {
                sorted.forEach((name, key) -> taken.computeIfAbsent(
                                key, any -> entries.turns().enter(name))
                        .take(use));
                Map<K, Turn> held = new LinkedHashMap<>();
                batch.stream().filter(taken::containsKey).forEach(key -> held.put(key, taken.get(key)));
                action.accept(held);
            } finally {
                sorted.values().stream()
                        .filter(taken::containsKey)
                        .forEach(key -> taken.get(key).close());
            }
        });
    }
}
