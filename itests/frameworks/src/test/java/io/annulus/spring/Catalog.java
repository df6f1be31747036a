package io.annulus.spring;

import io.annulus.embedded.AnnulusConfig;
import io.annulus.testkit.TestCluster;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An application whose cached methods return what the test supplies. */
@EnableAutoConfiguration
@EnableCaching
class Catalog {
    /** For contexts with only the auto-configurations of caches. */
    @AutoConfigurationPackage
    @EnableCaching
    static class Bare {}

    /** Replaces the node by the test kit's. */
    static class Simulated {
        @Bean
        TestCluster cluster(AnnulusConfig config) {
            return TestCluster.start(3, config.keyspaces(), 1);
        }

        @Bean
        Keyspaces keyspaces(TestCluster cluster) {
            return cluster::keyspace;
        }
    }

    static ApplicationContextRunner runner() {
        return new ApplicationContextRunner()
                .withUserConfiguration(Bare.class)
                .withConfiguration(AutoConfigurations.of(
                        AnnulusAutoConfiguration.class,
                        OtherCachesAutoConfiguration.class,
                        CacheAutoConfiguration.class));
    }

    @Cacheable(cacheNames = "items", key = "#key")
    public Object item(Object key, Supplier<Object> method) {
        return method.get();
    }

    @Cacheable(cacheNames = "items", key = "#key", cacheManager = "cacheManager")
    public Object itemOfNamedManager(Object key, Supplier<Object> method) {
        return method.get();
    }

    @Cacheable(cacheNames = "items", key = "#key", sync = true)
    public Object itemOnce(Object key, Supplier<Object> method) {
        return method.get();
    }

    @Cacheable(cacheNames = "items", key = "#key")
    public CompletableFuture<Object> future(Object key, Supplier<CompletableFuture<Object>> method) {
        return method.get();
    }

    @Cacheable(cacheNames = "items", key = "#key", sync = true)
    public CompletableFuture<Object> futureOnce(Object key, Supplier<CompletableFuture<Object>> method) {
        return method.get();
    }

    @Cacheable(cacheNames = "items", key = "#key")
    public Mono<Object> mono(Object key, Mono<Object> result) {
        return result;
    }

    @Cacheable(cacheNames = "items", key = "#key", sync = true)
    public Flux<Object> fluxOnce(Object key, Flux<Object> result) {
        return result;
    }

    @CachePut(cacheNames = "items", key = "#key")
    public Object change(Object key, Object value) {
        return value;
    }

    @CacheEvict("items")
    public void evict(Object key) {}

    @CacheEvict(cacheNames = "items", allEntries = true)
    public void evictAll() {}
}
