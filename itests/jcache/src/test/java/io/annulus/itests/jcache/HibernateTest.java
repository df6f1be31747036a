package io.annulus.itests.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.jcache.AnnulusCachingProvider;
import io.annulus.rig.process.LocalCluster;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.hibernate.LockMode;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hibernate's second-level cache on two real nodes and one database, with the settings that the manual prints. {@code annulus.jcache.updates} sets the size. */
@Tag("slow")
class HibernateTest {
    private static final int UPDATES = Integer.getInteger("annulus.jcache.updates", 40);
    private static final List<Object> IDS = List.of(
            1L,
            2L,
            3L,
            new Place(DayOfWeek.MONDAY, "a"),
            new Place(DayOfWeek.FRIDAY, "a"),
            new Place(DayOfWeek.FRIDAY, "b"));
    private static LocalCluster nodes;
    private static List<SessionFactory> factories;

    private final AtomicLongArray committed = new AtomicLongArray(IDS.size());
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger stale = new AtomicInteger();

    @MappedSuperclass
    static class Counted {
        long amount;
        Date created = new Date();
        Calendar due = Calendar.getInstance(TimeZone.getDefault(), Locale.ROOT);
    }

    @Entity(name = "Simple")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    static class Simple extends Counted {
        @Id
        Long id;
    }

    @Embeddable
    record Place(DayOfWeek weekday, String shelf) implements Serializable {}

    @Entity(name = "Composite")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    static class Composite extends Counted {
        @EmbeddedId
        Place id;

        @Version
        long revision;
    }

    @BeforeAll
    static void start() throws Exception {
        nodes = LocalCluster.inTarget(2)
                .withKeyspace("jcache", "linearizable")
                .set("annulus.keyspace-jcache/copies", 2)
                .start();
        factories = List.of(factory(0), factory(1));
        IDS.forEach(HibernateTest::insert);
    }

    @AfterAll
    static void stop() throws IOException {
        factories.forEach(SessionFactory::close);
        nodes.close();
    }

    @Test
    void noReadAfterACommitIsStale() {
        AtomicInteger left = new AtomicInteger(UPDATES);
        IntStream.range(0, 4)
                .mapToObj(caller -> CompletableFuture.runAsync(
                        () -> {
                            for (Random random = new Random(caller); left.getAndDecrement() > 0; ) {
                                int row = random.nextInt(IDS.size());
                                committed.accumulateAndGet(row, increment(caller % 2, IDS.get(row)), Math::max);
                                read(1 - caller % 2, row);
                                random.ints(3, 0, IDS.size()).forEach(any -> read(caller % 2, any));
                            }
                        },
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        long hits = factories.stream()
                .mapToLong(factory -> factory.getStatistics().getSecondLevelCacheHitCount())
                .sum();
        System.out.println(UPDATES + " updates, " + reads + " reads, " + hits + " cache hits, " + stale + " stale");
        assertEquals(0, stale.get());
        assertEquals(
                UPDATES,
                IntStream.range(0, IDS.size()).mapToLong(committed::get).sum());
        assertTrue(hits > UPDATES / 10, hits + " hits");
    }

    @Test
    void aQueryOfOneNodeIsAHitOnTheOtherUntilItsTableChanges() {
        insert(9L);
        IntFunction<Long> query = node -> factories
                .get(node)
                .fromTransaction(session -> session.createQuery("from Simple where id = :id", Simple.class)
                        .setParameter("id", 9L)
                        .setCacheable(true)
                        .getSingleResult()
                        .amount);

        assertEquals(List.of(0L, 0L, 0L), IntStream.of(0, 0, 1).mapToObj(query).toList());
        assertEquals(1, factories.get(1).getStatistics().getQueryCacheHitCount());

        increment(0, 9L);
        assertEquals(1, query.apply(1));
    }

    private void read(int node, int row) {
        long least = committed.get(row);
        Object id = IDS.get(row);
        long found = factories.get(node).fromTransaction(session -> session.find(typeOf(id), id).amount);
        reads.incrementAndGet();
        stale.addAndGet(found < least ? 1 : 0);
    }

    private static long increment(int node, Object id) {
        return factories
                .get(node)
                .fromTransaction(session -> ++session.find(typeOf(id), id, LockMode.PESSIMISTIC_WRITE).amount);
    }

    private static Class<? extends Counted> typeOf(Object id) {
        return id instanceof Place ? Composite.class : Simple.class;
    }

    private static void insert(Object id) {
        factories.get(0).inTransaction(session -> {
            if (id instanceof Place place) {
                Composite row = new Composite();
                row.id = place;
                session.persist(row);
            } else {
                Simple row = new Simple();
                row.id = (Long) id;
                session.persist(row);
            }
        });
    }

    /** Each gets its manager directly, because both nodes are in this JVM. */
    private static SessionFactory factory(int node) throws IOException {
        Configuration configuration = new Configuration()
                .addAnnotatedClass(Simple.class)
                .addAnnotatedClass(Composite.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:shop;LOCK_TIMEOUT=60000")
                .setProperty("hibernate.hbm2ddl.auto", node == 0 ? "create" : "none")
                .setProperty("hibernate.generate_statistics", "true")
                .setProperty("hibernate.session.events.log", "false");
        Files.readAllLines(Path.of("../../docs/jcache.md")).stream()
                .filter(line -> line.startsWith("hibernate."))
                .map(line -> line.split(" = "))
                .forEach(setting -> configuration.setProperty(setting[0], setting[1]));
        configuration
                .getProperties()
                .put(
                        "hibernate.javax.cache.cache_manager",
                        new AnnulusCachingProvider(nodes.embedded(node).keyspace("jcache")).getCacheManager());
        return configuration.buildSessionFactory();
    }
}
