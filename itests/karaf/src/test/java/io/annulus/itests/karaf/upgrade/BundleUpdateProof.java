package io.annulus.itests.karaf.upgrade;

import static io.annulus.exam.AnnulusOptions.annulus;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotSame;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.bundle;
import static org.ops4j.pax.exam.CoreOptions.composite;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.CoreOptions.streamBundle;
import static org.ops4j.pax.exam.CoreOptions.vmOptions;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;

import io.annulus.exam.AnnulusOptions;
import io.annulus.itests.karaf.Console;
import io.annulus.itests.karaf.Probes;
import io.annulus.itests.karaf.ShortRun;
import io.annulus.itests.karaf.upgrade.Ledger.Entry;
import io.annulus.itests.karaf.upgrade.Ledger.Kind;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.Ports;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.util.tracker.ServiceTracker;

/**
 * Updates each bundle in turn on node 1 of three, while all three are under load. The API bundle is updated too, so this probe loads no
 * Annulus class, and starts the other nodes itself: a refresh would end those of {@code withPeers}.
 */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class BundleUpdateProof {
    private static final String SEEDS = "annulus.peer.seeds";
    private static final String CLASS_PATH = "annulus.peer.classpath";
    private static final String REDIS_PORT = "annulus.redis.port";
    private static final String OURS = "io.annulus.";
    static final long PAUSE_MILLIS = 100;
    private static final long WAIT_SECONDS = 120;

    /** Their update restarts the node's request path. */
    private static final List<String> CORE =
            List.of("replication", "ring", "membership", "transport", "versioning", "storage", "runtime", "spi", "api");

    private static final List<String> BESIDE = List.of(
            "repair", "backup", "regions", "shell", "http", "jcache", "watch", "health", "dump", "json", "demo", "resp",
            "camel", "maps");

    private final List<ChildProcess> peers = new ArrayList<>();
    private final Map<ClassLoader, String> loaders = new WeakHashMap<>();

    @Inject
    private BundleContext context;

    @Inject
    private SessionFactory sessions;

    private Path folder;
    private String cached;

    @Configuration
    public static Option[] karafWithEveryBundle() throws IOException {
        String seeds = nodes().map(node -> Ports.HOST + ":" + Ports.free()).collect(Collectors.joining(","));
        String redisPort = Integer.toString(Ports.free());
        return options(
                ShortRun.option(),
                // Soft references, as in the JDK's caches, are no leak.
                vmOptions(
                        "-XX:SoftRefLRUPolicyMSPerMB=0",
                        "-D" + SEEDS + "=" + seeds,
                        "-D" + REDIS_PORT + "=" + redisPort,
                        "-D" + CLASS_PATH + "=" + System.getProperty("java.class.path")),
                annulus(
                        "annulus-regions",
                        "annulus-http",
                        "annulus-health",
                        "annulus-jcache",
                        "annulus-json",
                        "annulus-demo",
                        "annulus-resp",
                        "annulus-camel"),
                camel(),
                editConfigurationFilePut("etc/annulus.resp.cfg", "port", redisPort),
                editConfigurationFilePut("etc/annulus.resp.cfg", "databases", Load.LINEARIZABLE),
                editConfigurationFilePut("etc/annulus.node.cfg", "port", seeds.split("[:,]")[1]),
                editConfigurationFilePut("etc/annulus.node.cfg", "seeds", seeds),
                streamBundle(new ByteArrayInputStream(ConsumerJars.rig())),
                editConfigurationFilePut("etc/annulus.keyspace-" + Load.LINEARIZABLE + ".cfg", "mode", "linearizable"),
                editConfigurationFilePut(
                        "etc/org.ops4j.pax.web.cfg", "org.ops4j.pax.web.listening.addresses", "127.0.0.1"));
    }

    /** The bundles of Camel that ours needs, all of them dependencies of this module. */
    private static Option camel() {
        return composite(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(File::new)
                .filter(jar -> jar.getName()
                        .matches(
                                "(camel-(api|base|core|management|support|util)|jakarta.(xml.bind|activation)-api)-.*"))
                .map(jar -> bundle(jar.toURI().toString()))
                .toArray(Option[]::new));
    }

    @Before
    public void startPeersAndConsumers() throws Exception {
        folder = Files.createDirectories(Path.of(System.getProperty("karaf.base"), "load"));
        String seeds = System.getProperty(SEEDS);
        for (int node = 2; node <= Load.NODES; node++) {
            List<String> settings = List.of(
                    "annulus.node/data.directory=" + folder.resolve("node" + node),
                    "annulus.node/port=" + seeds.split(",")[node - 1].split(":")[1],
                    "annulus.node/seeds=" + seeds,
                    "reserve.bytes=64MB",
                    "annulus.keyspace-default/mode=causal",
                    "annulus.keyspace-jcache/mode=linearizable",
                    "annulus.keyspace-camel/mode=linearizable",
                    "annulus.keyspace-" + Load.LINEARIZABLE + "/mode=linearizable");
            List<String> flags = List.of(ShortRun.FLAG, "-XX:+UseSerialGC", "-Xmx256m", "-Dnode=" + node);
            String main = getClass().getPackageName() + ".LoadedPeer";
            peers.add(ChildProcess.start(
                    JavaCommand.of(folder, flags, System.getProperty(CLASS_PATH), main, settings),
                    folder.resolve("node" + node + ".log")));
        }
        context.installBundle("test:load", new ByteArrayInputStream(ConsumerJars.load(folder, 1, PAUSE_MILLIS)))
                .start();
        context.installBundle("test:ids", new ByteArrayInputStream(ConsumerJars.ids()))
                .start();
        context.installBundle("test:cache", new ByteArrayInputStream(ConsumerJars.cache()))
                .start();
    }

    @After
    public void endPeers() {
        peers.forEach(ChildProcess::kill);
    }

    @Test
    public void eachBundleIsUpdatedUnderLoad() throws Exception {
        List<String> names = Stream.concat(BESIDE.stream(), CORE.stream()).toList();
        assertEquals(new TreeSet<>(names), bundles().keySet());
        useEverything("start");
        Set<String> services = services();
        long begin = System.currentTimeMillis();

        for (String name : names) {
            Set<Object> keyspaces = keyspaceIds();
            bundles().forEach((each, bundle) -> loaders.put(loader(bundle), each));
            update(bundles().get(name));
            awaitNone("services missing after " + name, () -> without(services, services()));
            useEverything(name);
            if (BESIDE.contains(name)) {
                assertEquals("keyspace services after " + name, keyspaces, keyspaceIds());
                assertEquals("failed on node 1 after " + name, List.of(), entries(1, Kind.FAILED, begin));
            }
            assertNoFailureAtPeers(name, begin);
            awaitNone("class loaders left after " + name, this::replacedLoaders);
        }

        assertNothingIsLost();
        assertNoFailureAtPeers("the last reads", begin);
        for (String name : names) {
            bundles().get(name).stop();
        }
        awaitNone(
                "threads left",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .filter(name -> name.startsWith("kv-") || name.contains("aeron"))
                        .toList());
    }

    private void update(Bundle bundle) throws Exception {
        ClassLoader old = loader(bundle);
        // The API is a singleton, so its new revision can start only once the refresh has removed the old one.
        bundle.stop();
        bundle.update();
        Probes.refresh(context, null);
        bundle.start();
        assertNotSame(old, loader(bundle));
    }

    /** Nothing restarts a consumer: the load, the components, the Redis port, the console and the web server must find the new services. */
    private void useEverything(String step) throws Exception {
        long now = System.currentTimeMillis();
        awaitNone(
                "nodes without progress after " + step,
                () -> nodes().filter(node -> entries(node, Kind.INCREMENT, now).size() < 2
                                || entries(node, Kind.PUT, now).stream()
                                        .noneMatch(put -> put.detail().startsWith(Load.LINEARIZABLE)))
                        .toList());
        assertEquals(cached, call("cache", step));
        assertEquals("new", call("ids", step));
        assertEquals("duplicate", call("ids", "start"));
        String replies = "+PONG\r\n+OK\r\n$" + step.length() + "\r\n" + step + "\r\n+OK\r\n";
        awaitNone(
                "replies of the Redis port after " + step,
                () -> without(Set.of(askRedis("PING", "SET step " + step, "GET step", "QUIT")), Set.of(replies)));
        cached = step;
        String key = entries(2, Kind.PUT, 0).stream()
                .map(Entry::detail)
                .filter(name -> name.startsWith("node"))
                .findFirst()
                .orElseThrow();
        assertEquals(key + "\n", new Console(sessions).run("kv:get " + key));
        for (String route : List.of("/annulus/health/ready", "/annulus/metrics", "/system/health?tags=liveness")) {
            awaitNone("status of " + route + " after " + step, () -> without(Set.of(status(route)), Set.of(200)));
        }
    }

    private String call(String component, String value) throws Exception {
        ServiceTracker<UnaryOperator<String>, UnaryOperator<String>> tracker =
                new ServiceTracker<>(context, context.createFilter("(component.name=" + component + ")"), null);
        tracker.open();
        try {
            return Objects.requireNonNull(
                            tracker.waitForService(WAIT_SECONDS * 1000), "no " + component + " for " + value)
                    .apply(value);
        } finally {
            tracker.close();
        }
    }

    /** All replies, or the failure while the port is closed. */
    private static String askRedis(String... commands) {
        try (Socket socket = new Socket(Ports.HOST, Integer.getInteger(REDIS_PORT))) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(WAIT_SECONDS));
            socket.getOutputStream().write((String.join("\r\n", commands) + "\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static int status(String route) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + System.getProperty(AnnulusOptions.HTTP_PORT) + route);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private void assertNoFailureAtPeers(String step, long fromMillis) {
        nodes().skip(1)
                .forEach(node -> assertEquals(
                        "failed on node " + node + " after " + step,
                        List.of(),
                        entries(node, Kind.FAILED, fromMillis)));
    }

    /** Each node reads every acknowledged key, and the counter. The last to do so has seen all increments. */
    private void assertNothingIsLost() throws Exception {
        Files.createFile(folder.resolve(Load.CHECK));
        awaitNone(
                "nodes that have not read all keys",
                () -> nodes().filter(node -> entries(node, Kind.CHECKED, 0).isEmpty())
                        .toList());
        assertEquals(List.of(), all(Kind.LOST));
        long counter = all(Kind.CHECKED).stream()
                .mapToLong(entry -> Long.parseLong(entry.detail()))
                .max()
                .orElseThrow();
        int increments = all(Kind.INCREMENT).size();
        int failed = all(Kind.FAILED).size();
        String result = all(Kind.PUT).size() + " puts, " + increments + " increments, " + failed + " failures, counter "
                + counter;
        System.out.println("ANNULUS-ITEST " + result);
        assertTrue(result, increments <= counter && counter <= increments + failed);
    }

    /** Checked after each update, because a later restart of the bundle that holds a loader would hide the leak. */
    private List<String> replacedLoaders() {
        bundles().values().forEach(bundle -> loaders.remove(loader(bundle)));
        System.gc();
        return loaders.entrySet().stream().map(Map.Entry::getValue).toList();
    }

    private Map<String, Bundle> bundles() {
        return Stream.of(context.getBundles())
                .filter(bundle -> String.valueOf(bundle.getSymbolicName()).startsWith(OURS))
                .collect(Collectors.toMap(
                        bundle -> bundle.getSymbolicName().substring(OURS.length()), bundle -> bundle));
    }

    private static ClassLoader loader(Bundle bundle) {
        return bundle.adapt(BundleWiring.class).getClassLoader();
    }

    /** The interfaces and the keyspace of each service of ours, except for reports that a part is starting. */
    private Set<String> services() {
        return bundles().values().stream()
                .map(Bundle::getRegisteredServices)
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .map(service -> List.of((String[]) service.getProperty(Constants.OBJECTCLASS)) + " "
                        + service.getProperty("kv.keyspace"))
                .filter(service -> !service.contains("NotRunning"))
                .collect(Collectors.toSet());
    }

    private Set<Object> keyspaceIds() throws InvalidSyntaxException {
        return Stream.of(context.getAllServiceReferences("io.annulus.api.Keyspace", null))
                .map(service -> service.getProperty(Constants.SERVICE_ID))
                .collect(Collectors.toSet());
    }

    private static Stream<Integer> nodes() {
        return IntStream.rangeClosed(1, Load.NODES).boxed();
    }

    private List<Entry> all(Kind kind) {
        return nodes().flatMap(node -> entries(node, kind, 0).stream()).toList();
    }

    private List<Entry> entries(int node, Kind kind, long fromMillis) {
        return new Ledger(folder, node)
                .entries(kind).stream()
                        .filter(entry -> entry.millis() >= fromMillis)
                        .toList();
    }

    private static <T> List<T> without(Set<T> all, Set<T> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }

    private static void awaitNone(String what, Callable<List<?>> open) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        long pauseMillis = 100;
        for (List<?> left = open.call(); !left.isEmpty(); left = open.call()) {
            assertTrue(what + ": " + left, System.nanoTime() - deadline < 0);
            Thread.sleep(pauseMillis);
            pauseMillis = Math.min(2_000, pauseMillis * 3 / 2);
        }
    }
}
