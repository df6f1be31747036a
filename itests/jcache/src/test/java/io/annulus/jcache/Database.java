package io.annulus.jcache;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;

/** @param access runs each access to a row, and may delay or fail it */
record Database(Map<String, String> rows, Database.Access access)
        implements CacheLoader<String, String>, CacheWriter<String, String> {
    interface Access {
        void run(String key, Runnable effect);
    }

    MutableConfiguration<String, String> configuration() {
        return new MutableConfiguration<String, String>()
                .setReadThrough(true)
                .setCacheLoaderFactory(() -> this)
                .setWriteThrough(true)
                .setCacheWriterFactory(() -> this);
    }

    @Override
    public String load(String key) {
        return loadAll(List.of(key)).get(key);
    }

    @Override
    public Map<String, String> loadAll(Iterable<? extends String> keys) {
        Map<String, String> found = new HashMap<>();
        keys.forEach(key -> access.run(key, () -> found.put(key, rows.get(key))));
        return found;
    }

    @Override
    public void write(Cache.Entry<? extends String, ? extends String> entry) {
        access.run(entry.getKey(), () -> rows.put(entry.getKey(), entry.getValue()));
    }

    @Override
    public void writeAll(Collection<Cache.Entry<? extends String, ? extends String>> entries) {
        for (var each = entries.iterator(); each.hasNext(); each.remove()) {
            write(each.next());
        }
    }

    @Override
    public void delete(Object key) {
        access.run((String) key, () -> rows.remove(key));
    }

    @Override
    public void deleteAll(Collection<?> keys) {
        for (var each = keys.iterator(); each.hasNext(); each.remove()) {
            delete(each.next());
        }
    }
}
