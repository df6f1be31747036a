package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.expiry.Duration;
import javax.cache.expiry.TouchedExpiryPolicy;
import javax.cache.integration.CacheWriterException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loaders, writers and processors that race across nodes. */
class HoldsTest {
    private final CacheRing ring = new CacheRing(1);
    private final VirtualHost host = ring.host;
    private final Map<String, String> rows = new HashMap<>(Map.of("k", "old"));
    private int calls;

    static Stream<Consumer<Cache<String, String>>> changes() {
        return Stream.of(
                cache -> cache.remove("k"),
                cache -> cache.put("k", "other"),
                cache -> cache.putAll(Map.of("k", "other")),
                cache -> cache.removeAll(Set.of("k")));
    }

    static Stream<Consumer<Cache<Object, Object>>> evictions() {
        return Stream.of(cache -> cache.remove("k"), Cache::clear, Cache::removeAll);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeDuringAWriteLeavesCacheAndDatabaseAlike(Consumer<Cache<String, String>> change) {
        CompletableFuture<Void> put = begin(() -> through(0, 0, 500).putAll(Map.of("k", "slow")));
        change.accept(through(1, 0, 0));
        put.join();

        assertEquals(rows.get("k"), ring.cache(2).get("k"));
        assertEquals(2, calls);
    }

    @ParameterizedTest
    @MethodSource("evictions")
    void aRemovalDuringALoadWins(Consumer<Cache<Object, Object>> evict) {
        CompletableFuture<Void> load = begin(() -> through(0, 0, 500).get("k"));
        evict.accept(ring.cache(1));
        load.join();

        assertNull(ring.cache(2).get("k"));
    }

    @Test
    void aLoadThatOutlastsAHoldRunsOnceForAllNodes() {
        onAllNodes(node ->
                assertEquals("old", through(node, 2 * Guard.HOLD_MILLIS, 0).get("k")));

        assertEquals(1, calls);
    }

    @Test
    void aDeadWriterFreesTheEntryWithoutItsOldValue() {
        ring.cache(0).put("k", "old");
        CompletableFuture<Void> put = begin(() -> through(0, 0, 500).put("k", "new"));
        ring.kill(0);
        long killed = host.millis();

        assertEquals("new", through(1, 0, 0).get("k"));
        assertTrue(host.millis() - killed < Guard.HOLD_MILLIS + 500);
        assertThrows(CompletionException.class, put::join);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueThatALateWriterOutdatesIsDropped(boolean dies) {
        CompletableFuture<Void> put = begin(() -> through(0, 12_000, 0).put("k", "late"));
        ring.world.network().isolate(ring.node(0));
        assertEquals("old", through(1, 0, 0).get("k"));
        assertThrows(CompletionException.class, put::join);

        if (dies) {
            ring.kill(0);
            host.skip(Guard.DOUBT_MILLIS);
        } else {
            ring.world.network().heal();
            ring.awaitAllUp();
            host.pass(1_000);
        }

        assertEquals("late", through(1, 0, 0).get("k"));
    }

    @Test
    void busyNodesTakeTurnsAndCallEachProcessorOnce() {
        long end = host.millis() + 3_000;
        int[] done = new int[3];
        ring.cache(0).put("n", 0);
        onAllNodes(node -> {
            for (Cache<Object, Object> cache = ring.cache(node); host.millis() < end; done[node]++) {
                cache.invoke("n", (entry, none) -> {
                    host.pass(50);
                    entry.setValue((Integer) entry.getValue() + 1);
                    return calls++;
                });
            }
        });

        assertEquals(calls, ring.cache(0).get("n"));
        assertTrue(IntStream.of(done).allMatch(count -> count >= 3), Arrays.toString(done));
    }

    @Test
    void aProcessorMayUseItsOwnEntryThroughTheCache() {
        Cache<String, String> cache = through(0, 0, 0);

        assertEquals("inner", cache.invoke("k", (entry, none) -> {
            entry.getValue();
            cache.put("k", "inner");
            return cache.get("k");
        }));
        assertEquals("inner", ring.cache(1).get("k"));
    }

    @Test
    void aBatchStoresAnEntryThatAListenerHasFailedToWrite() {
        ring.cache(0).put("k", "old");
        Cache<String, String> cache = ring.cache(
                0,
                new Database(rows, (key, effect) -> {
                            if (++calls > 2) {
                                throw new CacheWriterException("refused");
                            }
                            effect.run();
                        })
                        .configuration());
        CacheEntryCreatedListener<String, String> listener =
                events -> assertThrows(CacheWriterException.class, () -> cache.put("k", "refused"));
        cache.registerCacheEntryListener(
                new MutableCacheEntryListenerConfiguration<>(() -> listener, null, false, true));

        cache.putAll(new TreeMap<>(Map.of("a", "new", "k", "new")));

        assertEquals(3, calls);
        assertEquals("new", ring.cache(1).get("k"));
    }

    @Test
    void aValueOfTheGreatestSizeCanBeHeld() {
        int size = ring.keyspace(0).settings().maxValueBytes() - 14;
        ring.cache(0).put("k", new byte[size]);

        assertEquals(true, ring.cache(0).invoke("k", (entry, none) -> entry.exists()));
        assertEquals(size, ((byte[]) ring.cache(1).get("k")).length);
    }

    @Test
    void readsSlideTheExpiryWithFewWritesAndLetAWriterThrough() {
        IntFunction<Cache<String, String>> sliding = node -> ring.cache(
                node,
                database(0, 300)
                        .configuration()
                        .setExpiryPolicyFactory(TouchedExpiryPolicy.factoryOf(new Duration(TimeUnit.SECONDS, 4))));
        sliding.apply(0).put("k", "first");
        host.schedule(500, () -> host.start(() -> sliding.apply(0).put("k", "second")));

        onAllNodes(node -> {
            Cache<String, String> cache = sliding.apply(node);
            for (int i = 0; i < 300; i++, host.pass(20)) {
                cache.get("k");
            }
        });

        assertEquals("second", ring.cache(0).get("k"));
        assertEquals(2, calls);
        assertTrue(ring.conditionalWrites < 100, ring.conditionalWrites + " writes for 900 reads");
        host.skip(4_000);
        assertNull(ring.cache(0).get("k"));
    }

    private CompletableFuture<Void> begin(Runnable caller) {
        CompletableFuture<Void> running = host.start(caller);
        host.pass(200);
        return running;
    }

    private void onAllNodes(IntConsumer caller) {
        IntStream.range(0, 3)
                .mapToObj(node -> host.start(() -> caller.accept(node)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private Cache<String, String> through(int node, long beforeMillis, long afterMillis) {
        return ring.cache(node, database(beforeMillis, afterMillis).configuration());
    }

    private Database database(long beforeMillis, long afterMillis) {
        return new Database(rows, (key, effect) -> {
            calls++;
            host.pass(beforeMillis);
            effect.run();
            host.pass(afterMillis);
        });
    }
}
