package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;

import io.annulus.embedded.AnnulusNode;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The rows of Spring's cache annotations, in an application with the starter's defaults on a running node. Close it before the node. */
final class SpringRows implements AutoCloseable {

    private final ConfigurableApplicationContext context;

    SpringRows(AnnulusNode node) {
        context = new SpringApplicationBuilder(CachedDocuments.class)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .initializers(starting -> starting.getBeanFactory().registerSingleton("annulusNode", node))
                .run();
    }

    List<Row> against(PlainCalls plain) {
        CachedDocuments documents = context.getBean(CachedDocuments.class);
        Consumer<Entry> put = entry -> documents.put(Document.of(entry));
        Consumer<Entry> evict = entry -> documents.evict(entry.key());
        Consumer<Entry> hit = entry -> {
            Document given = Document.of(entry);
            Document found = documents.get(given);
            require(found != given && given.equals(found), entry.key());
        };
        // Misses have their own keys, which are absent between turns.
        Consumer<Entry> miss = entry -> {
            Document given = new Document("absent-" + entry.key(), entry.value());
            require(documents.get(given) == given, given.id());
        };
        Consumer<Caller> evictMissed = Call.forEachEntry(entry -> documents.evict("absent-" + entry.key()));
        Consumer<Caller> fill = Call.forEachEntry(put);
        return List.of(
                Call.ofEntry("Spring @Cacheable hit", fill, hit).against(plain.get()),
                Call.ofEntry("Spring @Cacheable miss", fill, miss)
                        .undoneBy(evictMissed)
                        .against(plain.getAndPut()),
                Call.ofEntry("Spring @CachePut", fill, put).against(plain.put()),
                Call.ofEntry("Spring @CacheEvict", fill, evict).undoneBy(fill).against(plain.delete()));
    }

    @Override
    public void close() {
        context.close();
    }
}
