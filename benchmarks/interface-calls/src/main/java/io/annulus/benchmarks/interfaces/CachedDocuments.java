package io.annulus.benchmarks.interfaces;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;

/** The Spring Boot application, whose methods Spring's proxy caches. Each returns its argument, so any other instance came from a cache. Any thread. */
@EnableAutoConfiguration
@EnableCaching
class CachedDocuments {

    @Cacheable(cacheNames = "documents", key = "#p0.id")
    public Document get(Document document) {
        return document;
    }

    @CachePut(cacheNames = "documents", key = "#p0.id")
    public Document put(Document document) {
        return document;
    }

    @CacheEvict("documents")
    public void evict(String id) {}
}
