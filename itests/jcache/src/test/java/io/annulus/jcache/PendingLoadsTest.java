package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.cache.Cache;
import org.junit.jupiter.api.Test;

class PendingLoadsTest {
    private final CacheRing ring = new CacheRing(1);
    private final AnnulusCache<Object, Object> loading = (AnnulusCache<Object, Object>) ring.cache(0);
    private final AnnulusCache<Object, Object> other = (AnnulusCache<Object, Object>) ring.cache(1);

    @Test
    void everyRemovalOnAnotherNodeEndsTheLoad() {
        Object key = List.of("an", "object");
        List<Consumer<Cache<Object, Object>>> removals = List.of(
                cache -> cache.remove(key),
                cache -> cache.getAndRemove(key),
                cache -> cache.removeAll(Set.of(key)),
                Cache::removeAll,
                Cache::clear);
        for (Consumer<Cache<Object, Object>> removal : removals) {
            PendingLoad<Object> outdated = loading.beginLoad(key).orElseThrow();
            removal.accept(other);
            assertNotEquals(outdated, other.beginLoad(key).orElseThrow());

            assertFalse(outdated.complete("old"));
            assertNull(other.get(key));
        }
    }

    @Test
    void aPutDuringTheLoadStays() {
        PendingLoad<Object> load = loading.beginLoad("k").orElseThrow();
        other.put("k", "new");

        assertFalse(load.complete("old"));
        assertEquals(Optional.empty(), loading.beginLoad("k"));
        assertEquals("new", loading.get("k"));
    }

    @Test
    void slowLoadsShareAMarkThatNoReaderSees() {
        PendingLoad<Object> first = loading.beginLoad("k").orElseThrow();
        PendingLoad<Object> second = other.beginLoad("k").orElseThrow();
        assertNull(other.get("k"));
        assertFalse(other.containsKey("k") || other.iterator().hasNext());
        ring.host.pass(200_000);

        assertTrue(first.complete(1));
        assertFalse(second.complete(2));
        assertEquals(1, other.get("k"));
    }
}
