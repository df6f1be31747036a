package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;
import static io.annulus.internal.task.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.lock.FencedLock;
import io.annulus.api.lock.Locks;
import io.annulus.api.type.Counter;
import io.annulus.api.type.SetView;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rows of {@link Keyspace} itself, and of the locks and CRDTs on it. */
final class KeyspaceRows {

    private static final int ITERATED_BYTES = 4_000_000;
    private static final int MOST_ITERATED_KEYS = 2_000;

    private KeyspaceRows() {}

    /** The first two rows compare a call with itself, and so show the noise of a run. */
    static List<Row> ofCalls(PlainCalls causal, PlainCalls linearizable) {
        return List.of(
                causal.get().against(causal.get()),
                causal.put().against(causal.put()),
                causal.update().against(causal.getAndPut()),
                causal.delete().against(causal.put()),
                causal.getAll().against(causal.getsInFlight()),
                causal.putAll().against(causal.putsInFlight()),
                linearizable.get().against(causal.get()),
                linearizable.put().against(causal.put()),
                linearizable.compareAndSet().against(linearizable.put()));
    }

    /** An iteration reads its whole keyspace, so it needs an empty one, whose keys all callers share. */
    static List<Row> ofIteration(Keyspace keyspace, int valueBytes) {
        PlainCalls plain = new PlainCalls(keyspace);
        int count = Math.clamp(ITERATED_BYTES / valueBytes, Caller.KEYS, MOST_ITERATED_KEYS);
        List<Entry> entries = Entry.numbered("key", count, valueBytes);
        Map<String, Entry> byKey = entries.stream().collect(Collectors.toMap(Entry::key, entry -> entry));
        Consumer<Caller> fill = caller -> {
            if (caller.number() == 0) {
                plain.writeAll(entries);
            }
        };
        Call iterate = Call.of("causal iterate", fill, _ -> iterate(keyspace, byKey));
        Call getAll = Call.of("causal getAll of all keys", fill, _ -> plain.readAll(entries));
        return List.of(iterate.withKeys(count).against(getAll.withKeys(count)));
    }

    private static void iterate(Keyspace keyspace, Map<String, Entry> expected) {
        Map<String, Entry> missing = new HashMap<>(expected);
        Optional<Cursor> cursor = Optional.of(Cursor.start());
        while (cursor.isPresent()) {
            Chunk<Item> page = await(keyspace.iterate(cursor.get(), ReadOptions.defaults()));
            for (Item item : page.items()) {
                String key = new String(item.key(), UTF_8);
                require(missing.containsKey(key), key);
                missing.remove(key).expect(item.result());
            }
            cursor = page.next();
        }
        missing.keySet().forEach(key -> require(false, key));
    }

    static List<Row> ofLocks(PlainCalls linearizable) {
        Locks locks = new Locks(linearizable.keyspace(), "benchmark", Duration.ofSeconds(10));
        Call call = Call.of("lock and unlock", Call.NO_FILL, caller -> {
            FencedLock lock = locks.get("lock-" + caller.number());
            lock.lock();
            lock.unlock();
        });
        return List.of(call.against(linearizable.deleteAndCreate()).withoutValue());
    }

    static List<Row> ofCounters(PlainCalls causal, int callers) {
        long[] counts = new long[callers];
        Function<Caller, Counter> counter =
                caller -> causal.keyspace().counter(("counter-" + caller.number()).getBytes(UTF_8));
        Consumer<Caller> increment = caller -> {
            await(counter.apply(caller).increment(1));
            counts[caller.number()]++;
        };
        Consumer<Caller> get = caller ->
                require(await(counter.apply(caller).get()) == counts[caller.number()], "counter-" + caller.number());
        return List.of(
                Call.of("counter increment", increment, increment)
                        .against(causal.smallUpdate())
                        .withoutValue(),
                Call.of("counter get", increment, get)
                        .against(causal.smallGet())
                        .withoutValue());
    }

    /** The elements of a caller's set are its keys. Adding one again is a write like the first, and keeps the size constant. */
    static List<Row> ofSets(PlainCalls causal) {
        Function<Caller, SetView> set = caller -> causal.keyspace().set(("set-" + caller.number()).getBytes(UTF_8));
        Consumer<Caller> fill = caller ->
                caller.entries().forEach(entry -> await(set.apply(caller).add(entry.keyBytes())));
        Consumer<Caller> add =
                caller -> await(set.apply(caller).add(caller.next().keyBytes()));
        Consumer<Caller> get = caller -> {
            Object[] expected = caller.entries().stream().map(Entry::keyBytes).toArray();
            require(Arrays.deepEquals(expected, await(set.apply(caller).get()).toArray()), "set-" + caller.number());
        };
        return List.of(
                Call.of("set add", fill, add).against(causal.smallUpdate()).withoutValue(),
                Call.of("set get", fill, get).against(causal.smallGet()).withoutValue());
    }
}
