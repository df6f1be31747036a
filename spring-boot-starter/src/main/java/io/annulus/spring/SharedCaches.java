package io.annulus.spring;

import io.annulus.api.Keyspace;
import io.annulus.jcache.AnnulusCachingProvider;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.springframework.cache.Cache;
import org.springframework.cache.jcache.JCacheCacheManager;

/** Creates each cache of the JCache provider at its first use. Thread-safe. */
final class SharedCaches extends JCacheCacheManager implements AutoCloseable {
    private final StarterProperties properties;

    /** @param allowed patterns of the classes that may be serialized; the first match decides */
    SharedCaches(Keyspace keyspace, ClassLoader loader, String allowed, StarterProperties properties) {
        this.properties = properties;
        Properties settings = new Properties();
        settings.setProperty(AnnulusCachingProvider.ALLOW, allowed);
        setCacheManager(new AnnulusCachingProvider(keyspace).getCacheManager(null, loader, settings));
    }

    @Override
    protected synchronized Cache getMissingCache(String name) {
        if (getCacheManager().getCache(name) == null) {
            Duration ttl = properties.cacheTtls().getOrDefault(name, properties.cacheTtl());
            MutableConfiguration<Object, Object> configuration = new MutableConfiguration<>();
            if (!ttl.isZero()) {
                configuration.setExpiryPolicyFactory(ModifiedExpiryPolicy.factoryOf(
                        new javax.cache.expiry.Duration(TimeUnit.MILLISECONDS, ttl.toMillis())));
            }
            getCacheManager().createCache(name, configuration);
        }
        return super.getMissingCache(name);
    }

    @Override
    public void close() {
        getCacheManager().close();
    }
}
