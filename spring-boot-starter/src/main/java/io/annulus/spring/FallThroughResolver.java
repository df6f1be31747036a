package io.annulus.spring;

import java.util.Collection;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/**
 * Gives only {@code @Cacheable} the caches that fall through. An error handler cannot tell its fill from a {@code @CachePut}, whose failure leaves an
 * outdated entry just as a failed eviction does.
 */
record FallThroughResolver(CacheResolver resolver, SharedCaches caches) implements CacheResolver {

    static void install(BeanFactory beans, SharedCaches caches) {
        beans.getBeanProvider(CacheAspectSupport.class)
                .forEach(aspect -> aspect.setCacheResolver(new FallThroughResolver(
                        Objects.requireNonNullElseGet(
                                aspect.getCacheResolver(),
                                () -> new SimpleCacheResolver(beans.getBean(CacheManager.class))),
                        caches)));
    }

    @Override
    public Collection<? extends Cache> resolveCaches(CacheOperationInvocationContext<?> context) {
        Collection<? extends Cache> resolved = resolver.resolveCaches(context);
        return context.getOperation() instanceof CacheableOperation
                ? resolved.stream().map(caches::fallingThrough).toList()
                : resolved;
    }
}
