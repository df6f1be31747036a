package io.annulus.spring;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.cache.CacheException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

@Timeout(150)
class FallThroughTest {
    @Test
    void readsAndFillsFallThroughButNoInvalidationDoes() {
        new ApplicationContextRunner()
                .withUserConfiguration(Catalog.class, Catalog.Simulated.class)
                .withPropertyValues("annulus.spring.cache-fall-through=true")
                .run(context -> {
                    Catalog catalog = context.getBean(Catalog.class);
                    assertEachCallRunsOnce(catalog, new Object());
                    assertThrows(CacheException.class, () -> catalog.change("k", new Object()));
                    catalog.item("k", () -> "cached");
                    assertEquals("cached", catalog.item("k", () -> "miss"));

                    TestCluster cluster = context.getBean(TestCluster.class);
                    cluster.isolate(1);
                    cluster.advance(Duration.ofSeconds(30));

                    assertEachCallRunsOnce(catalog, "fresh");
                    assertThrows(CacheException.class, () -> catalog.change("k", "changed"));
                    assertThrows(CacheException.class, () -> catalog.evict("k"));
                    assertThrows(CacheException.class, catalog::evictAll);
                });
    }

    private static void assertEachCallRunsOnce(Catalog catalog, Object result) {
        AtomicInteger calls = new AtomicInteger();
        Supplier<Object> method = () -> {
            calls.incrementAndGet();
            return result;
        };
        assertSame(result, catalog.item("k", method));
        assertSame(result, catalog.itemOnce("k", method));
        assertSame(
                result, catalog.future("k", () -> completedFuture(method.get())).join());
        assertSame(
                result,
                catalog.futureOnce("k", () -> completedFuture(method.get())).join());
        assertSame(result, catalog.mono("k", Mono.fromSupplier(method)).block());
        assertSame(result, catalog.itemOfNamedManager("k", method));
        assertEquals(6, calls.get());
    }
}
