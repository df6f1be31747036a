package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import org.junit.jupiter.api.Test;

class PutsTest {
    private final CacheRing ring = new CacheRing(1);

    @Test
    void aPutIsOneRequest() {
        Cache<Object, Object> cache = ring.cache(0, PlacementTest.expiring(60_000));
        cache.get("k");
        ring.requests.clear();

        cache.put("k", 1);
        cache.put("k", 2);

        assertEquals(List.of("update jcache", "update jcache"), ring.requests);
        assertEquals(2, ring.cache(1).get("k"));
    }

    @Test
    void aBatchTakesFarLessTimeThanItsEntriesOneByOne() {
        Cache<Object, Object> cache = ring.cache(0);
        Map<Integer, Integer> rows = IntStream.range(0, 300).boxed().collect(Collectors.toMap(i -> i, i -> -i));
        cache.put("first", 0);
        long oneByOne = millisOf(() -> IntStream.range(0, 50).forEach(i -> cache.put(i, i)));

        assertTrue(millisOf(() -> cache.putAll(rows)) < oneByOne);
        assertEquals(rows, ring.cache(1).getAll(rows.keySet()));
        assertTrue(millisOf(() -> cache.removeAll(rows.keySet())) < oneByOne);
        assertEquals(Map.of(), ring.cache(2).getAll(rows.keySet()));
    }

    @Test
    void aBatchWaitsForTheHolderOfOneEntry() {
        Cache<Object, Object> cache = ring.cache(0);
        Cache<Object, Object> other = ring.cache(1);
        Map<Map<String, String>, Runnable> batches = new LinkedHashMap<>();
        batches.put(Map.of("a", "put", "k", "put"), () -> cache.putAll(Map.of("a", "put", "k", "put")));
        batches.put(Map.of(), () -> cache.removeAll(Set.of("a", "k", "absent")));

        batches.forEach((expected, batch) -> {
            CompletableFuture<Void> holder = ring.host.start(() -> other.invoke("k", (entry, none) -> {
                ring.host.pass(1_000);
                entry.setValue("processed");
                return null;
            }));
            ring.host.pass(500);
            batch.run();
            holder.join();

            assertEquals(expected, other.getAll(Set.of("a", "k")));
        });
    }

    @Test
    void ofEqualArraysInABatchTheLastCounts() {
        Map<byte[], Integer> rows = new LinkedHashMap<>();
        IntStream.range(0, 5).forEach(i -> rows.put(new byte[] {7}, i));

        ring.cache(0).putAll(rows);

        assertEquals(4, ring.cache(1).get(new byte[] {7}));
    }

    @Test
    void aKeyThatLeavesTheCallersMapMeanwhileKeepsItsValue() {
        Map<Integer, Integer> rows = new ConcurrentHashMap<>();
        IntStream.range(0, 200).forEach(i -> rows.put(i, i));
        ring.beforeNext.put("update jcache", rows::clear);

        ring.cache(0).putAll(rows);

        assertEquals(199, ring.cache(1).get(199));
    }

    @Test
    void removingManyKeysReadsOnlyAsManyAtOnceAsFitIfTheyAreLarge() {
        Cache<Object, Object> cache = ring.cache(0);
        cache.get("k");
        ring.requests.clear();

        cache.removeAll(IntStream.range(0, 1_000).boxed().collect(Collectors.toSet()));

        assertEquals(8, Collections.frequency(ring.requests, "getAll jcache"));
    }

    private long millisOf(Runnable calls) {
        long before = ring.host.uptimeMillis();
        calls.run();
        return ring.host.uptimeMillis() - before;
    }

    @Test
    void aPutWaitsForTheHolderOnAnotherNode() {
        CompletableFuture<Void> holder = ring.host.start(() -> ring.cache(1).invoke("k", (entry, none) -> {
            ring.host.pass(1_000);
            entry.setValue("processed");
            return null;
        }));
        ring.host.pass(500);

        ring.cache(0).put("k", "put");

        holder.join();
        assertEquals("put", ring.cache(2).get("k"));
    }

    @Test
    void anEternalPutOutlivesTheEntryThatItReplaces() {
        ring.cache(1, PlacementTest.expiring(1_000)).put("k", 1);
        ring.host.pass(2_000);

        ring.cache(0).put("k", 2);

        ring.host.pass(130_000);
        assertEquals(2, ring.cache(0).get("k"));
    }

    @Test
    void anUpdateKeepsTheExpiryOfTheCreation() {
        Cache<Object, Object> cache = ring.cache(
                0,
                new MutableConfiguration<>()
                        .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(javax.cache.expiry.Duration.ONE_MINUTE)));
        cache.put("brief", 1);
        ring.cache(1).put("eternal", 1);
        ring.host.skip(40_000);

        cache.putAll(Map.of("brief", 2, "eternal", 2));

        ring.host.skip(30_000);
        assertNull(cache.get("brief"));
        ring.host.pass(130_000);
        assertEquals(2, cache.get("eternal"));
    }
}
