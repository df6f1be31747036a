package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static io.annulus.itests.karaf.Probes.within;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.options;

import io.annulus.api.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.inject.Inject;
import org.apache.karaf.features.FeaturesService;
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
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;

/**
 * What others install later does not touch a node that serves: Karaf refreshes, and so restarts, each bundle that could be wired to
 * something new. The pom has each of these features resolved, so that their bundles are in the local repository.
 */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class NeighboursIT {

    private static final List<String> FEATURES = List.of(
            "http-whiteboard",
            "war",
            "webconsole",
            "jolokia",
            "aries-blueprint",
            "transaction",
            "jdbc",
            "scheduler",
            "obr",
            "jasypt-encryption",
            "profile",
            "audit-log");

    @Inject
    private BundleContext context;

    @Inject
    private FeaturesService features;

    @Inject
    @Filter(value = "(kv.keyspace=default)", timeout = 120_000)
    private Keyspace keyspace;

    @Inject
    private SessionFactory sessions;

    @Configuration
    public static Option[] stockKaraf() {
        return options(ShortRun.option(), annulus("annulus-http"), Etc.withoutWriteBack());
    }

    @Test
    public void installingADozenFeaturesStopsNothingOfOurs() throws Exception {
        Queue<String> events = new ConcurrentLinkedQueue<>();
        SynchronousBundleListener listener = event -> {
            if (event.getBundle().getSymbolicName().startsWith("io.annulus.")) {
                events.add(event.getBundle().getSymbolicName() + " " + name(event.getType()));
            }
        };
        context.addBundleListener(listener);
        Writer writer = new Writer(keyspace);
        writer.start();
        try {
            for (String feature : FEATURES) {
                int before = writer.written.get();
                features.installFeature(feature);
                assertTrue(feature, features.isInstalled(features.getFeature(feature)));
                assertEquals("after " + feature, List.of(), List.copyOf(events));
                assertTrue("no write while " + feature + " came", writer.written.get() > before);
            }
        } finally {
            writer.end();
            context.removeBundleListener(listener);
        }

        System.out.println("ANNULUS-ITEST " + writer.written + " writes beside " + FEATURES);
        assertEquals(List.of(), List.copyOf(events));
        assertEquals(List.of(), List.copyOf(writer.errors));
    }

    @Test
    public void theHttpServiceKeepsItsAddressesAndTheDoctorWarnsUntilARoleIsSet() throws Exception {
        awaitDoctor(report -> report.contains("WARNING http-open: ") && report.contains("0.0.0.0"));
        Etc.write("annulus.http.cfg", "role = viewer\n");
        awaitDoctor(report -> report.contains(" checks; ") && !report.contains("http-open"));
    }

    /** The command fails if it finds an error, which depends on the machine. */
    private void awaitDoctor(Predicate<String> expected) throws Exception {
        within(60, () -> new Console(sessions).run("try { kv:doctor } catch { echo $exception }"), expected);
    }

    private static String name(int type) {
        return switch (type) {
            case BundleEvent.STOPPING -> "is stopping";
            case BundleEvent.STOPPED -> "stopped";
            case BundleEvent.STARTED -> "started";
            case BundleEvent.UNRESOLVED -> "was unresolved";
            default -> "has event " + type;
        };
    }

    /** A client that writes all the time. */
    private static final class Writer extends Thread {

        private final Keyspace keyspace;
        private final AtomicInteger written = new AtomicInteger();
        private final Queue<String> errors = new ConcurrentLinkedQueue<>();
        private volatile boolean ending;

        private Writer(Keyspace keyspace) {
            super("writer");
            this.keyspace = keyspace;
        }

        @Override
        public void run() {
            while (!ending && errors.isEmpty()) {
                byte[] key = ("key " + written).getBytes(StandardCharsets.UTF_8);
                try {
                    keyspace.put(key, key).toCompletableFuture().get(30, TimeUnit.SECONDS);
                    written.incrementAndGet();
                } catch (ExecutionException | TimeoutException | InterruptedException | RuntimeException e) {
                    errors.add("after " + written + " writes: " + e);
                }
            }
        }

        private void end() throws InterruptedException {
            ending = true;
            join(60_000);
        }
    }
}
