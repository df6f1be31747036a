package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;

import io.annulus.embedded.AnnulusNode;
import io.annulus.jcache.AnnulusCachingProvider;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;

/** The rows of a JCache cache of strings, which has its own keyspace and no expiry. Close it before the node. */
final class JCacheRows implements AutoCloseable {

    private final AnnulusCachingProvider provider;

    JCacheRows(AnnulusNode node) {
        provider = new AnnulusCachingProvider(node.keyspace("jcache"), node.annulus(), 64);
    }

    List<Row> against(PlainCalls plain) {
        Cache<String, String> cache = provider.getCacheManager()
                .createCache(
                        "strings", new MutableConfiguration<String, String>().setTypes(String.class, String.class));
        Consumer<Caller> putAll = caller -> cache.putAll(caller.batch());
        Consumer<Caller> getAll = caller -> {
            Map<String, String> found = cache.getAll(caller.batch().keySet());
            caller.entries().forEach(entry -> entry.expect(found.get(entry.key())));
        };
        Consumer<Entry> remove = entry -> require(cache.remove(entry.key()), entry.key());
        Consumer<Entry> invoke = entry -> entry.expect(cache.<String>invoke(entry.key(), (cached, _) -> {
            String previous = cached.getValue();
            cached.setValue(entry.value());
            return previous;
        }));
        return List.of(
                Call.ofEntry("JCache get", putAll, entry -> entry.expect(cache.get(entry.key())))
                        .against(plain.get()),
                Call.ofEntry("JCache put", putAll, entry -> cache.put(entry.key(), entry.value()))
                        .against(plain.put()),
                Call.ofEntry("JCache remove", putAll, remove).undoneBy(putAll).against(plain.delete()),
                Call.ofEntry("JCache invoke", putAll, invoke).against(plain.update()),
                Call.of("JCache getAll", putAll, getAll).withKeys(Caller.KEYS).against(plain.getAll()),
                Call.of("JCache putAll", putAll, putAll).withKeys(Caller.KEYS).against(plain.putAll()));
    }

    @Override
    public void close() {
        provider.close();
    }
}
