package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.options;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.WriteResult;
import io.annulus.api.feed.Subscription;
import io.annulus.api.watch.NodeWatch;
import io.annulus.itests.karaf.upgrade.ConsumerJars;
import java.io.ByteArrayInputStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.inject.Inject;
import org.apache.karaf.shell.api.console.SessionFactory;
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
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.ConfigurationAdmin;

/** Restarts the node in the middle of the start of each of its parts, and takes parts away from a running node. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class RestartRaceIT {

    /** A service of each part, with the bundle that offers it. */
    private static final Map<String, String> SERVICES = new TreeMap<>(Map.of(
            "io.annulus.spi.storage.StorageEngine", "storage",
            "io.annulus.spi.version.DotSupply", "versioning",
            "io.annulus.spi.runtime.Messenger", "transport",
            "io.annulus.spi.membership.Membership", "membership",
            "io.annulus.spi.ring.RingService", "ring",
            "io.annulus.api.Annulus", "replication",
            "io.annulus.spi.repair.Repairs", "repair",
            "io.annulus.api.region.Regions", "regions"));

    private static final long PATIENCE_SECONDS = 90;
    private static final byte[] KEY = "state".getBytes(UTF_8);

    /** How long a start is held up, so that the restart reaches it. */
    private static final long HOLD_MILLIS = 700;

    @Inject
    private BundleContext context;

    @Inject
    private ConfigurationAdmin admin;

    @Inject
    private SessionFactory sessions;

    @Inject
    private NodeWatch watch;

    @Configuration
    public static Option[] stockKaraf() {
        return options(ShortRun.option(), annulus("annulus-regions"), Etc.withoutWriteBack());
    }

    @Before
    public void awaitHealthy() throws Exception {
        await(
                "a healthy node",
                () -> problems().equals(Optional.of(List.of())) && serviceIds().size() == SERVICES.size() + 1);
    }

    @Test
    public void aRestartDuringTheStartOfAnyPartLeavesOneWorkingNode() throws Exception {
        int capacity = 10_000;
        for (Map.Entry<String, String> part : SERVICES.entrySet()) {
            long runtime = serviceId("io.annulus.spi.runtime.NodeRuntime");
            restartWhileOffering(part.getKey(), bundle(part.getValue()), ++capacity);

            await("a new runtime", () -> serviceId("io.annulus.spi.runtime.NodeRuntime") > runtime);
            awaitHealthy();
            run("kv:put " + part.getValue() + " value");
            assertTrue(part.getValue(), run("kv:keys").contains(part.getValue()));
        }
    }

    @Test
    public void theSameValuesRestartNothing() throws Exception {
        Map<String, Long> before = serviceIds();
        for (org.osgi.service.cm.Configuration each : admin.listConfigurations("(service.pid=annulus.*)")) {
            each.update(each.getProperties());
        }
        // Configurations are delivered in order, so this change comes last.
        set("annulus.repair", "parallel.ranges", "3");
        String repairs = "io.annulus.spi.repair.Repairs";
        await("a restart of repair", () -> serviceId(repairs) > before.get(repairs));

        before.put(repairs, serviceId(repairs));
        assertEquals(before, serviceIds());
    }

    @Test
    public void aNodeWithoutItsPortIsNotHealthyUntilItGetsIt() throws Exception {
        InetSocketAddress endpoint = node().map(node -> node.status().self().endpoint())
                .map(self -> new InetSocketAddress(self.host(), self.port()))
                .orElseThrow();
        bundle("transport").stop();
        try (DatagramSocket taken = new DatagramSocket(endpoint)) {
            bundle("transport").start();

            await(
                    "the doctor's finding",
                    () -> doctor().contains("is retried until the cause is fixed: cannot bind 127.0.0.1:"
                            + taken.getLocalPort()));
            assertFalse(watch.objections(NodeWatch.Question.READY).isEmpty());
        }
        awaitHealthy();
    }

    @Test
    public void aBoundServiceTakesALastWriteAtEachPlannedStop() throws Exception {
        List<Callable<?>> stops = List.of(
                this::drainAndUndo,
                () -> set("annulus.replication", "hedge.percent", "6"),
                () -> set("annulus.storage", "flush.seconds", "300"),
                this::restartReplication);
        for (Callable<?> stop : stops) {
            Keyspace keyspace = context.getService(context.getServiceReference(Keyspace.class));
            long before = serviceId(Keyspace.class.getName());
            CompletableFuture<Object> saved = new CompletableFuture<>();
            ServiceListener user = event -> saved.complete(keyspace.put(KEY, KEY)
                    .toCompletableFuture()
                    .handle((written, failure) -> failure == null ? written : failure)
                    .join());
            context.addServiceListener(user, "(objectClass=" + Keyspace.class.getName() + ")");

            stop.call();

            Object result = saved.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(stops.indexOf(stop) + ": " + result, result instanceof WriteResult);
            context.removeServiceListener(user);
            await("the next service", () -> serviceId(Keyspace.class.getName()) > before);
            awaitHealthy();
        }
    }

    /** No Blueprint container runs here. Its proxy, too, gets the service with the bundle's context, and again only at the next call. */
    @Test
    public void theWatchOfABlueprintBundleOutlivesARestartAndEndsWithItsBundle() throws Exception {
        byte[] jar = ConsumerJars.jar(
                Map.of("Bundle-SymbolicName", "beans", "Import-Package", "io.annulus.api"),
                Map.of("OSGI-INF/blueprint/beans.xml", "<blueprint/>".getBytes(UTF_8)));
        Bundle beans = context.installBundle("test:beans", new ByteArrayInputStream(jar));
        beans.start();
        BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();
        Subscription watch = beans.getBundleContext()
                .getService(context.getServiceReference(Keyspace.class))
                .watch(
                        "tax".getBytes(UTF_8),
                        (key, now) -> seen.add(now.values().size()));
        long before = serviceId(Keyspace.class.getName());

        set("annulus.replication", "hedge.percent", "7");
        await("the next service", () -> serviceId(Keyspace.class.getName()) > before);
        run("kv:put tax 20");

        await("the change", () -> seen.contains(1));
        assertFalse(watch.ended().toCompletableFuture().isDone());
        beans.uninstall();
        assertTrue(watch.ended().toCompletableFuture().isCompletedExceptionally());
    }

    @Test
    public void aStoppedBundleIsAProblem() throws Exception {
        bundle("repair").stop();
        assertReported("bundle:start io.annulus.repair");
        bundle("repair").start();
    }

    @Test
    public void aDisabledComponentIsAProblem() throws Exception {
        run("scr:disable io.annulus.repair.osgi.RepairComponent");
        assertReported("scr:enable io.annulus.repair.osgi.RepairComponent");
        run("scr:enable io.annulus.repair.osgi.RepairComponent");
    }

    @Test
    public void aFailedComponentIsAProblem() throws Exception {
        set("annulus.repair", "served.pages", "many");
        assertReported("served.pages = 'many'");
        set("annulus.repair", "served.pages", "4");
    }

    private Annulus drainAndUndo() throws Exception {
        Annulus annulus = node().orElseThrow();
        Probes.await(annulus.drain(20_000));
        annulus.undoDrain();
        return annulus;
    }

    private Bundle restartReplication() throws Exception {
        Bundle replication = bundle("replication");
        replication.stop();
        replication.start();
        return replication;
    }

    private void assertReported(String text) throws Exception {
        await(text, () -> problems().toString().contains(text));
        assertTrue(run("kv:status --check").contains(text));
        assertTrue(doctor().contains(text));
        await(
                "an alarm",
                () -> watch.objections(NodeWatch.Question.RING).toString().contains(text));
    }

    /** A service listener runs inside the start. From there it has Configuration Admin restart the runtime, on which every part depends. */
    private void restartWhileOffering(String service, Bundle bundle, int capacity) throws Exception {
        AtomicBoolean isArmed = new AtomicBoolean(true);
        CompletableFuture<Void> held = new CompletableFuture<>();
        ServiceListener listener = event -> {
            if (event.getType() == ServiceEvent.REGISTERED && isArmed.getAndSet(false)) {
                try {
                    set("annulus.node", "loop.queue.capacity", Integer.toString(capacity));
                    Thread.sleep(HOLD_MILLIS);
                    held.complete(null);
                } catch (Exception e) {
                    held.completeExceptionally(e);
                }
            }
        };
        bundle.stop();
        context.addServiceListener(listener, "(objectClass=" + service + ")");
        bundle.start();
        held.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        context.removeServiceListener(listener);
    }

    private String set(String pid, String key, String value) throws Exception {
        org.osgi.service.cm.Configuration configuration = admin.getConfiguration(pid, "?");
        Dictionary<String, Object> properties = configuration.getProperties();
        properties.put(key, value);
        configuration.update(properties);
        return value;
    }

    /** Of the parts and the keyspace, as far as they are offered. */
    private Map<String, Long> serviceIds() throws Exception {
        Map<String, Long> ids = new TreeMap<>();
        for (String service : SERVICES.keySet()) {
            ids.put(service, serviceId(service));
        }
        ids.put("keyspace", serviceId("io.annulus.api.Keyspace"));
        ids.values().removeIf(id -> id == 0);
        return ids;
    }

    /** 0 if there is none. */
    private long serviceId(String service) throws Exception {
        ServiceReference<?>[] all = context.getAllServiceReferences(service, null);
        if (all == null) {
            return 0;
        }
        assertEquals("services of type " + service, 1, all.length);
        return (Long) all[0].getProperty(Constants.SERVICE_ID);
    }

    private Optional<Annulus> node() {
        return Optional.ofNullable(context.getServiceReference(Annulus.class)).map(context::getService);
    }

    private Optional<List<String>> problems() {
        return node().map(Annulus::problems);
    }

    private Bundle bundle(String name) {
        return Probes.bundle(context, "io.annulus." + name);
    }

    private String doctor() throws Exception {
        return run("try { kv:doctor } catch { echo $exception }");
    }

    private String run(String command) throws Exception {
        return new Console(sessions).run(command);
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.call()) {
            assertTrue("timed out waiting for " + what + "; problems: " + problems(), System.nanoTime() < deadline);
            Thread.sleep(50);
        }
    }
}
