package io.annulus.itests.karaf.upgrade;

import java.util.function.UnaryOperator;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;

/** A Declarative Services component that replaces one value in a cache, and returns the previous one. */
public final class CacheConsumer implements UnaryOperator<String> {
    private static final String NAME = "updates";

    private final CachingProvider provider;

    public CacheConsumer(CachingProvider provider) {
        this.provider = provider;
    }

    @Override
    public String apply(String value) {
        CacheManager manager = provider.getCacheManager(null, getClass().getClassLoader());
        Cache<String, String> cache = manager.getCache(NAME);
        if (cache == null) {
            cache = manager.createCache(NAME, new MutableConfiguration<String, String>());
        }
        return cache.getAndPut("last", value);
    }
}
