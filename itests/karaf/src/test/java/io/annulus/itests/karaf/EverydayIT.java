package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.options;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.Lease;
import io.annulus.api.Leases;
import io.annulus.api.feed.KeyListener;
import io.annulus.api.feed.Subscription;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.json.JsonCodec;
import java.io.Serializable;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import javax.inject.Inject;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.ops4j.pax.exam.util.Filter;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** The typed map, listeners, JCache and the commands for whole keyspaces, on a stock Karaf. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class EverydayIT {
    /** A value of this bundle. */
    public record City(String name, int people) implements Serializable {}

    /** A value that can be created only with its field. */
    public static final class Shelf {
        private final List<City> cities;

        Shelf(List<City> cities) {
            this.cities = cities;
        }
    }

    @Inject
    private BundleContext context;

    @Inject
    private SessionFactory sessions;

    @Inject
    @Filter(value = "(kv.keyspace=default)", timeout = 60_000)
    private Keyspace keyspace;

    @Inject
    @Filter(value = "(kv.keyspace=jcache)", timeout = 60_000)
    private Leases leases;

    @Inject
    @Filter(timeout = 60_000)
    private CachingProvider provider;

    @Inject
    @Filter(timeout = 60_000)
    private Maps maps;

    @Configuration
    public static Option[] stockKaraf() {
        return options(
                ShortRun.option(),
                annulus("annulus-json", "annulus-jcache").withKeyspace("copy", KeyspaceMode.LAST_WRITE_WINS));
    }

    @Test
    public void aMapStoresTheClassesOfThisBundleAndTheConsoleShowsThem() throws Exception {
        SharedMap<String, Shelf> shelves = maps.available("shelves", String.class, Shelf.class);
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        List<City> cities = List.of(new City("Porto", 232_000));

        Subscription listening = shelves.listen((key, shelf) -> seen.add(shelf.orElseThrow().cities));
        shelves.put("north", new Shelf(cities));

        assertEquals(cities, seen.poll(30, TimeUnit.SECONDS));
        listening.close();
        assertEquals("{\"cities\":[{\"name\":\"Porto\",\"people\":232000}]}\n", run("kv:get -k shelves north"));
        assertEquals(
                Long.valueOf(1),
                maps.consistent("visits", String.class, Long.class).merge("Porto", 1L, Long::sum));
    }

    @Test
    public void aRecordIsStoredWatchedExportedAndImported() throws Exception {
        TypedMap<String, City> cities =
                TypedMap.of(keyspace, Codecs.STRING, JsonCodec.of(City.class), Siblings.newest());
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        KeyListener listener =
                (key, now) -> seen.add(now.value().map(Codecs.STRING::decode).orElse("none"));
        ServiceRegistration<KeyListener> registration = context.registerService(
                KeyListener.class,
                listener,
                new Hashtable<>(Map.of("kv.keyspace", "default", KeyListener.WATCH, "capital")));
        assertEquals("none", seen.poll(30, TimeUnit.SECONDS));

        cities.put("capital", new City("Lisbon", 545_000));

        String json = "{\"name\":\"Lisbon\",\"people\":545000}";
        assertEquals(json, seen.poll(30, TimeUnit.SECONDS));
        registration.unregister();
        assertEquals(Optional.of(new City("Lisbon", 545_000)), cities.get("capital"));
        assertEquals("capital\n", run("kv:keys"));
        assertEquals("capital = " + json + "\n", run("kv:watch -n 1 capital"));
        assertTrue(run("kv:backup --json status").contains("\"overdue\":false"));
        for (String file : List.of("cities.backup", "cities.jsonl")) {
            assertTrue(run("kv:export " + file).contains("Exported 1 keys"));
            assertTrue(run("kv:export-verify " + file).contains(" 1 keys"));
            assertTrue(run("kv:import -k copy --existing overwrite " + file).contains("Imported 1 keys"));
            assertEquals(json + "\n", run("kv:get -k copy capital"));
            assertThrows(Exception.class, () -> run("kv:truncate -k copy --confirm default"));
            assertEquals("1\n", run("kv:count -k copy"));
            assertTrue(run("kv:truncate -k copy --confirm copy").contains("is empty"));
            assertEquals("{\"keys\":0}\n", run("kv:count -k copy --json"));
        }
    }

    @Test
    public void aCacheHoldsAClassOfItsBundle() {
        try (CacheManager manager = provider.getCacheManager(null, getClass().getClassLoader())) {
            Cache<String, City> cache = manager.createCache(
                    "cities", new MutableConfiguration<String, City>().setTypes(String.class, City.class));
            cache.put("capital", new City("Lisbon", 545_000));

            assertEquals(new City("Lisbon", 545_000), cache.get("capital"));
        }
    }

    @Test
    public void leasesAreListed() throws Exception {
        Lease lease = leases.acquire("job", "me", Duration.ofMinutes(1), Duration.ZERO)
                .toCompletableFuture()
                .join()
                .orElseThrow();

        long version = leases.list().toCompletableFuture().join().get(0).version();
        assertEquals("jcache\tjob\tme\t" + lease.token() + "\t60000\t" + version + "\n", run("kv:leases --no-format"));
    }

    private String run(String command) throws Exception {
        return new Console(sessions).run(command);
    }
}
