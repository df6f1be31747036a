package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code annulus.jcache.seeds} sets the number of seeds, and {@code annulus.seed} the first. */
class NearCacheTest {
    private static final long AGE_MILLIS = 300;
    private static final List<String> KEYS = List.of("a", "b");

    /** A change that has ended, after which no value below its number is current. */
    private record Change(int node, String key, int number, long endMillis) {}

    private final List<Change> changes = new ArrayList<>();
    private int staleReads;

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("io.annulus.jcache.CacheModelTest#seeds")
    void aReadHasEveryOwnChangeAndEveryChangeOlderThanTheAge(long seed) {
        CacheRing ring = new CacheRing(seed);
        Random random = new Random(seed);
        ring.readDelayMillis = () -> random.nextInt(3) == 0 ? random.nextInt(250) : 0;
        List<Cache<String, Integer>> caches = IntStream.range(0, 3)
                .mapToObj(node -> ring.cache(node, near(new MutableConfiguration<String, Integer>(), 10_000)))
                .toList();
        CompletableFuture<Void> writer = ring.host.start(() -> {
            for (int number = 1; number <= 40; number++) {
                int node = random.nextInt(3);
                for (String key : change(caches.get(node), random, number)) {
                    changes.add(new Change(node, key, number, ring.host.millis()));
                }
                ring.host.pass(random.nextInt(150));
            }
        });
        IntStream.range(0, 6)
                .mapToObj(reader -> ring.host.start(() -> {
                    while (!writer.isDone()) {
                        read(caches.get(reader % 3), reader % 3, KEYS.get(random.nextInt(2)), ring.host.millis());
                        ring.host.pass(1 + random.nextInt(60));
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join);
        writer.join();
        assertTrue(staleReads > 0, "no read used an outdated copy");
    }

    private static List<String> change(Cache<String, Integer> cache, Random random, int number) {
        String key = KEYS.get(random.nextInt(2));
        switch (random.nextInt(9)) {
            case 0 -> {
                cache.clear();
                return KEYS;
            }
            case 1 -> {
                cache.removeAll();
                return KEYS;
            }
            case 2 -> cache.remove(key);
            case 3 -> cache.getAndPut(key, number);
            case 4 ->
                cache.invoke(key, (entry, none) -> {
                    entry.setValue(number);
                    return null;
                });
            default -> cache.put(key, number);
        }
        return List.of(key);
    }

    private void read(Cache<String, Integer> cache, int node, String key, long nowMillis) {
        List<Change> ended = List.copyOf(changes);
        Integer value = cache.get(key);
        for (Change change : ended) {
            if (value != null && change.key().equals(key) && value < change.number()) {
                staleReads++;
                assertTrue(
                        change.node() != node && nowMillis - change.endMillis() < AGE_MILLIS,
                        "node " + node + " read " + value + " at " + nowMillis + " after " + change);
            }
        }
    }

    @Test
    void conditionsAndProcessorsSeeTheCurrentValue() {
        CacheRing ring = new CacheRing(1);
        Cache<Object, Object> cache = ring.cache(0, near(new MutableConfiguration<>(), 10_000));
        Cache<Object, Object> other = ring.cache(1);
        for (String key : KEYS) {
            other.put(key, 1);
            cache.get(key);
            other.put(key, 2);
            assertEquals(1, cache.get(key));
        }
        assertFalse(cache.replace("a", 1, 3));
        assertEquals(2, cache.<Object>invoke("b", (entry, none) -> entry.getValue()));
        assertEquals(2, cache.get("a"));
    }

    @Test
    void aCopyEndsWithItsEntryAndDoesNotOutlastItsAgeInAPartition() {
        CacheRing ring = new CacheRing(1);
        Cache<Object, Object> brief = ring.cache(0, near(PlacementTest.expiring(100), 10_000));
        brief.put("a", 1);
        assertEquals(1, brief.get("a"));
        ring.host.pass(110);
        assertNull(brief.get("a"));

        ring.cache(1).put("b", 2);
        brief.get("b");
        ring.world.network().isolate(ring.node(0));
        assertEquals(2, brief.get("b"));
        ring.host.pass(AGE_MILLIS);
        assertThrows(CacheException.class, () -> brief.get("b"));
    }

    @Test
    void theLeastRecentlyUsedCopyGoesAndCallersShareNoObject() {
        CacheRing ring = new CacheRing(1);
        Cache<String, byte[]> cache = ring.cache(0, near(new MutableConfiguration<>(), 3_000));
        Stream.of("a", "b", "c").forEach(key -> cache.put(key, new byte[1_000]));
        Stream.of("a", "b", "a", "c").forEach(key -> cache.get(key)[0] = 1);
        ring.requests.clear();

        assertEquals(0, cache.get("a")[0] + cache.get("c")[0]);
        assertEquals(List.of(), ring.requests);
        cache.get("b");
        assertEquals(List.of("get jcache"), ring.requests);
    }

    private static <K, V> MutableConfiguration<K, V> near(MutableConfiguration<K, V> base, long bytes) {
        return new NearCacheConfiguration<>(base, Duration.ofMillis(AGE_MILLIS), bytes);
    }
}
