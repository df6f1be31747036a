package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static io.annulus.itests.karaf.Probes.await;
import static io.annulus.itests.karaf.Probes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.maven;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.features;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Leases;
import io.annulus.api.feed.KeyListener;
import io.annulus.itests.karaf.upgrade.ConsumerJars;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.TableFigures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;

/** Bundles that bring their keyspaces along: the examples, used as their README files say, and others made here. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class ConsumerIT {

    /** Enough to go straight to a value file, which has the keyspace's compression. */
    private static final int ZEROS = 300_000;

    private static final Path FILE = Path.of(System.getProperty("karaf.etc", ""), "annulus.keyspace-orders.cfg");

    @Inject
    private StorageEngine storage;

    @Inject
    private SessionFactory sessions;

    @Inject
    private Annulus annulus;

    @Inject
    private BundleContext bundles;

    @Configuration
    public static Option[] stockKaraf() {
        return options(
                ShortRun.option(),
                annulus(),
                Etc.withoutWriteBack(),
                features(
                        maven().groupId("io.annulus.examples")
                                .artifactId("examples-features")
                                .version(System.getProperty("annulus.version"))
                                .classifier("features")
                                .type("xml"),
                        "example-page-views",
                        "example-shopping-cart",
                        "example-sessions",
                        "example-single-job"));
    }

    @Test
    public void pageViewsAreCounted() throws Exception {
        assertEquals("/index: 1\n", run("visits:view /index"));
        assertEquals("/index: 2\n", run("visits:view /index"));
        assertEquals("/index: 2\n", run("visits:show /index"));
    }

    @Test
    public void cartIsFilled() throws Exception {
        assertEquals("2 milk\n", run("cart:set ada milk 2"));
        assertEquals("1 bread\n2 milk\n", run("cart:set ada bread 1"));
    }

    @Test
    public void singleJobRunsAndGetsAGreaterTokenAfterARestartOfItsBundle() throws Exception {
        Bundle job = Probes.bundle(bundles, "org.example.job");
        long first = awaitJobToken();
        job.stop();
        job.start();

        assertTrue(awaitJobToken() > first);
        ServiceReference<Leases> service = bundles.getServiceReferences(Leases.class, "(kv.keyspace=jobs)")
                .iterator()
                .next();
        assertTrue(await(bundles.getService(service).acquire("report", "test", Duration.ofSeconds(1), Duration.ZERO))
                .isEmpty());
        bundles.ungetService(service);
    }

    private long awaitJobToken() throws Exception {
        within(60, () -> run("job:where ").startsWith("runs here"));
        return Long.parseLong(run("job:where ").replaceAll("\\D", ""));
    }

    @Test
    public void sessionEnds() throws Exception {
        String session = run("session:begin ada 5").strip();
        assertEquals("ada\n", run("session:user " + session));
        within(60, () -> run("session:user " + session).equals("(expired)\n"));
    }

    @Test
    public void keyspaceOfABundleOutlastsIt() throws Exception {
        byte[] key = "1".getBytes(UTF_8);
        String settings = "\"mode\": \"last-write-wins\", \"timeoutMillis\": 7000, \"sloppy\": false";
        Bundle shop = install("shop", settings);
        await(awaitOrders("bundle shop 1.0.0", 7_000).put(key, "tea".getBytes(UTF_8)));

        configure("orders", "mode = last-write-wins\ntimeoutMillis = 8000");
        assertTrue(awaitOrders("annulus.keyspace-orders.cfg", 8_000).settings().sloppy());
        shop.uninstall();
        Files.delete(FILE);
        within(60, () -> "the ring".equals(annulus.keyspaceSources().get("orders")));

        shop = install("shop", settings);
        Keyspace again = awaitOrders("bundle shop 1.0.0", 7_000);
        assertEquals("tea", new String(await(again.get(key)).value().orElseThrow(), UTF_8));

        Bundle stranger = install("stranger", "\"mode\": \"causal\"");
        ServiceReference<Keyspace> orders = awaitService("orders");
        assertNotNull(shop.getBundleContext().getService(orders));
        assertNull(stranger.getBundleContext().getService(orders));
    }

    @Test
    public void keyspaceIsRetunedUnderItsConsumers() throws Exception {
        configure("tuned", "compression = none");
        ServiceReference<Keyspace> service = awaitService("tuned");
        Keyspace handle = bundles.getService(service);
        assertTrue(bytesWrittenForZeros(handle) > ZEROS);

        configure("tuned", "compression = zstd\nfilterBits = 16\ntuning = 4\ntimeoutMillis = 4000");
        within(60, () -> handle.settings().storage().tuning() == 4);

        assertEquals(4_000, handle.settings().timeoutMillis());
        assertEquals(List.of(service), services("tuned"));
        assertTrue(bytesWrittenForZeros(handle) < ZEROS / 10);
    }

    @Test
    public void declarationsWithoutEffectAreProblemsWhileTheirBundleRuns() throws Exception {
        byte[] jar = ConsumerJars.jar(
                Map.of("Bundle-SymbolicName", "careless", "Import-Package", "io.annulus.api"),
                Map.of(
                        "OSGI-INF/configurator/annulus.json",
                        "{\"annulus.keyspace-stock\": {}}".getBytes(UTF_8),
                        "OSGI-INF/blueprint/beans.xml",
                        "<reference interface='io.annulus.api.Leases'/>".getBytes(UTF_8)));
        Bundle careless = bundles.installBundle("test:careless", new ByteArrayInputStream(jar));
        careless.start();
        BundleContext own = careless.getBundleContext();
        own.getService(within(60, () -> own.getServiceReference(Leases.class), Objects::nonNull));
        own.registerService(KeyListener.class, (key, now) -> {}, new Hashtable<>(Map.of("kv.keyspace", "default")));

        for (String advice :
                List.of("annulus.keyspace~stock", "@Requirement", "Add the filter", "Set either kv.watch")) {
            within(30, () -> annulus.problems().toString(), problems -> problems.contains(advice));
        }
        careless.uninstall();
        assertFalse(annulus.problems().toString().contains("careless"));
    }

    @Test
    public void refusedKeyspaceIsServedOnceItsFileIsCorrected() throws Exception {
        Path log = Path.of(System.getProperty("karaf.log"), "karaf.log");
        String file = "annulus.keyspace-mended.cfg";
        for (int wrong : List.of(98, 99)) {
            configure("mended", "tuning = " + wrong);
            within(
                    60,
                    () -> Files.readString(log).contains("tuning = '" + wrong + "' is invalid. Allowed: -8 to 8")
                            && !file.equals(annulus.keyspaceSources().get("mended")));

            configure("mended", "tuning = 1");
            within(60, () -> file.equals(annulus.keyspaceSources().get("mended")));
            assertEquals(
                    1,
                    bundles.getService(awaitService("mended"))
                            .settings()
                            .storage()
                            .tuning());
        }
    }

    @Test
    public void filesAreReadAsPeopleSaveThem() throws Exception {
        configure(
                "saved",
                "\uFEFFMode = \"Last_Write_Wins\" # a cache\r\nCOPIES: 5\r\nmaxValueBytes = 2MB\r\ntimeoutMillis = 30s");
        KeyspaceSettings saved = bundles.getService(awaitService("saved")).settings();

        assertEquals(KeyspaceMode.LAST_WRITE_WINS, saved.mode());
        assertEquals(
                List.of(5, 3, 3, 2 << 20, 30_000),
                List.of(saved.copies(), saved.reads(), saved.writes(), saved.maxValueBytes(), saved.timeoutMillis()));

        configure("misspelt", "mdoe = last-write-wins");
        within(
                60,
                () -> Files.readString(Path.of(System.getProperty("karaf.log"), "karaf.log"))
                        .contains("Did you mean mode? The keyspace 'misspelt' is not created"));
        assertEquals(List.of(), services("misspelt"));

        configure("repeated", "copies = 5\ncopies = 1");
        within(
                60,
                () -> Files.readString(Path.of(System.getProperty("karaf.log"), "karaf.log"))
                        .contains("The keyspace 'repeated' is not created"));
        configure("repeated", "copies = 1");
        assertEquals(1, bundles.getService(awaitService("repeated")).settings().copies());
    }

    @Test
    public void fileThatIsCorrectedWhileItIsBeingRefusedIsServed() throws Exception {
        CompletableFuture<String> corrected = new CompletableFuture<>();
        // The framework calls this on the thread that refuses the file.
        AllServiceListener editor = event -> {
            if (event.getType() == ServiceEvent.REGISTERED
                    && String.valueOf(bundles.getService(event.getServiceReference()))
                            .contains("'hasty' is not created")) {
                try {
                    configure("hasty", "copies = 1");
                    corrected.complete("hasty");
                } catch (IOException e) {
                    corrected.completeExceptionally(e);
                }
            }
        };
        bundles.addServiceListener(editor, "(objectClass=io.annulus.spi.config.SettingsNotices)");
        try {
            configure("hasty", "copies = 5\ncopies = 1");
            ServiceReference<Keyspace> service = awaitService(corrected.get(60, TimeUnit.SECONDS));

            assertEquals(1, bundles.getService(service).settings().copies());
        } finally {
            bundles.removeServiceListener(editor);
        }
    }

    private static void configure(String keyspace, String lines) throws IOException {
        Etc.write("annulus.keyspace-" + keyspace + ".cfg", lines + "\n");
    }

    private ServiceReference<Keyspace> awaitService(String keyspace) throws Exception {
        within(60, () -> !services(keyspace).isEmpty());
        return services(keyspace).get(0);
    }

    private List<ServiceReference<Keyspace>> services(String keyspace) throws InvalidSyntaxException {
        return List.copyOf(bundles.getServiceReferences(Keyspace.class, "(kv.keyspace=" + keyspace + ")"));
    }

    private long bytesWrittenForZeros(Keyspace keyspace) throws Exception {
        long before = bytesWritten(keyspace);
        await(keyspace.put(("after " + before).getBytes(UTF_8), new byte[ZEROS]));
        return bytesWritten(keyspace) - before;
    }

    private long bytesWritten(Keyspace keyspace) {
        return storage.figures().tables().stream()
                .filter(table -> table.name().equals(keyspace.settings().name()))
                .mapToLong(TableFigures::flushedBytes)
                .sum();
    }

    /** The keyspace, once it comes from there. */
    private Keyspace awaitOrders(String source, int timeoutMillis) throws Exception {
        within(
                60,
                () -> source.equals(annulus.keyspaceSources().get("orders"))
                        && !services("orders").isEmpty());
        Keyspace orders = annulus.keyspace("orders").orElseThrow();
        assertEquals(timeoutMillis, orders.settings().timeoutMillis());
        return orders;
    }

    /** Starts a bundle that has nothing but a keyspace. */
    private Bundle install(String name, String settings) throws IOException, BundleException {
        Map<String, String> headers = Map.of(
                "Bundle-SymbolicName",
                name,
                "Bundle-Version",
                "1.0.0",
                "Require-Capability",
                "osgi.extender;filter:=\"(osgi.extender=osgi.configurator)\"");
        byte[] json = ("{\"annulus.keyspace~orders\": {" + settings + "}}").getBytes(UTF_8);
        byte[] jar = ConsumerJars.jar(headers, Map.of("OSGI-INF/configurator/annulus.json", json));
        Bundle bundle = bundles.installBundle("test:" + name, new ByteArrayInputStream(jar));
        bundle.start();
        return bundle;
    }

    /** The output of a command, once it is there: it comes with the keyspace. */
    private String run(String command) throws Exception {
        String name = command.substring(0, command.indexOf(' '));
        within(
                60,
                () -> sessions.getRegistry().getCommands().stream()
                        .anyMatch(there -> name.equals(there.getScope() + ":" + there.getName())));
        return new Console(sessions).run(command);
    }
}
