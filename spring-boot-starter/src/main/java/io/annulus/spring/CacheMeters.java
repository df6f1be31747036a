package io.annulus.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.concurrent.atomic.LongAdder;

/** Spring's usual meters for one cache, with the tags that Spring Boot gives them. They count this instance's calls. */
final class CacheMeters extends CacheMeterBinder<SharedCache> {
    private final SharedCache cache;
    private final LongAdder failures;

    CacheMeters(FallThroughCache view) {
        super(view.strict(), view.getName(), Tags.of("cache.manager", "cacheManager", "name", view.getName()));
        this.cache = view.strict();
        this.failures = view.failures;
    }

    /** Unknown, because it would take a scan. */
    @Override
    protected Long size() {
        return null;
    }

    @Override
    protected long hitCount() {
        return cache.hits.sum();
    }

    @Override
    protected Long missCount() {
        return cache.misses.sum();
    }

    /** No entry is removed to make room. */
    @Override
    protected Long evictionCount() {
        return 0L;
    }

    @Override
    protected long putCount() {
        return cache.puts.sum();
    }

    @Override
    protected void bindImplementationSpecificMetrics(MeterRegistry registry) {
        registry.more().counter("cache.removals", getTagsWithCacheName(), cache.removals);
        registry.more().counter("annulus.cache.failures", getTagsWithCacheName(), failures);
    }
}
