package io.annulus.itests.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.jcache.AnnulusCachingProvider;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Caches that two real nodes share. */
class TwoNodesTest {
    private static LocalCluster nodes;

    record Price(String item, int cents) implements Serializable {}

    @EnableCaching
    static class Prices {
        private final AtomicInteger calls = new AtomicInteger();

        @Cacheable("prices")
        public Price of(String item) {
            return new Price(item, 100 + calls.incrementAndGet());
        }

        @Cacheable(cacheNames = "prices", sync = true)
        public Price on(String item, DayOfWeek day) {
            calls.incrementAndGet();
            return null;
        }

        @CacheEvict("prices")
        public void forget(String item) {}

        public int calls() {
            return calls.get();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        nodes = LocalCluster.inTarget(2)
                .withKeyspace("jcache", "linearizable")
                .set("annulus.keyspace-jcache/copies", 2)
                .start();
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    @Test
    void whatSpringCachesOnOneNodeIsAHitOnTheOther() {
        try (AnnotationConfigApplicationContext one = spring(0);
                AnnotationConfigApplicationContext other = spring(1)) {
            Price computed = one.getBean(Prices.class).of("tea");

            assertEquals(computed, other.getBean(Prices.class).of("tea"));
            assertEquals(0, other.getBean(Prices.class).calls());

            other.getBean(Prices.class).forget("tea");
            assertEquals(new Price("tea", 102), one.getBean(Prices.class).of("tea"));
        }
    }

    @Test
    void aSynchronizedMethodRunsOnceForAllThreadsAndNodes() {
        try (AnnotationConfigApplicationContext one = spring(0);
                AnnotationConfigApplicationContext other = spring(1)) {
            List<Prices> beans = List.of(one.getBean(Prices.class), other.getBean(Prices.class));

            IntStream.range(0, 8)
                    .mapToObj(i -> CompletableFuture.runAsync(
                            () -> beans.get(i % 2).on("tea", DayOfWeek.MONDAY), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertEquals(1, beans.stream().mapToInt(Prices::calls).sum());
        }
    }

    @Test
    void entryProcessorsAreAtomicAcrossNodes() {
        List<Cache<Object, Object>> caches = List.of(cache(0, "counts", ""), cache(1, "counts", ""));
        caches.stream()
                .map(cache -> CompletableFuture.runAsync(() -> IntStream.range(0, 50)
                        .forEach(any -> cache.invoke("n", (entry, arguments) -> {
                            entry.setValue(entry.exists() ? (Integer) entry.getValue() + 1 : 1);
                            return null;
                        }))))
                .toList()
                .forEach(CompletableFuture::join);

        assertEquals(100, caches.get(0).get("n"));
    }

    @Test
    void aClassThatIsNotAllowedIsNeitherWrittenNorRead() {
        cache(0, "filtered", Price.class.getName()).put("tea", List.of(new Price("tea", 1)));
        Cache<Object, Object> strict = cache(1, "filtered", "");

        for (Runnable call :
                List.<Runnable>of(() -> strict.get("tea"), () -> strict.put("milk", new Price("milk", 1)))) {
            String message = assertThrows(CacheException.class, call::run).getMessage();
            assertTrue(
                    message.contains(
                            Price.class.getName() + " is not allowed. Add it to the property annulus.jcache.allow"),
                    message);
        }
    }

    @Test
    void keysMayBeLongerThanThoseOfAKeyspace() {
        String key = "k".repeat(5_000);
        cache(0, "long", "").put(key, 1L);

        Cache.Entry<Object, Object> entry = cache(1, "long", "").iterator().next();

        assertEquals(Map.entry(key, 1L), Map.entry(entry.getKey(), entry.getValue()));
    }

    @Test
    void equalKeysAreOneEntryWhateverInstancesTheyShare() {
        cache(0, "equal", "").put(List.of("same", "same"), 1L);

        assertEquals(1L, cache(1, "equal", "").get(List.of("same", new StringBuilder("same").toString())));
    }

    private static Cache<Object, Object> cache(int node, String name, String allowed) {
        Properties properties = new Properties();
        properties.setProperty(AnnulusCachingProvider.ALLOW, allowed);
        return new AnnulusCachingProvider(nodes.embedded(node).keyspace("jcache"))
                .getCacheManager(null, null, properties)
                .createCache(name, new MutableConfiguration<>());
    }

    private static AnnotationConfigApplicationContext spring(int node) {
        CacheManager manager = cache(node, "prices", Price.class.getName()).getCacheManager();
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.registerBean(JCacheCacheManager.class, () -> new JCacheCacheManager(manager));
        context.register(Prices.class);
        context.refresh();
        return context;
    }
}
