package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static io.annulus.itests.karaf.Probes.await;
import static io.annulus.itests.karaf.Probes.within;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;

import io.annulus.api.Annulus;
import io.annulus.api.ClientFigures;
import io.annulus.api.DiscardListener;
import io.annulus.api.DiscardedWrite;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.Compression;
import io.annulus.api.storage.Durability;
import io.annulus.api.version.Dot;
import io.annulus.itests.karaf.upgrade.ConsumerJars;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioning;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.ops4j.pax.exam.util.Filter;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.framework.wiring.FrameworkWiring;

/** A bundle that is given the keyspace by its name, on a stock Karaf. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class KeyspaceIT {

    @Inject
    @Filter(value = "(kv.keyspace=default)", timeout = 120_000)
    private Keyspace keyspace;

    @Inject
    @Filter(value = "(kv.keyspace=packed)", timeout = 120_000)
    private Keyspace packed;

    @Inject
    @Filter(value = "(kv.keyspace=latest)", timeout = 120_000)
    private Keyspace latest;

    @Inject
    private Annulus annulus;

    @Inject
    private NodeRuntime runtime;

    @Inject
    private StorageEngine storage;

    @Inject
    private Versioning versioning;

    @Inject
    private BundleContext bundles;

    @Configuration
    public static Option[] stockKaraf() {
        String file = "etc/annulus.keyspace-packed.cfg";
        String latestFile = "etc/annulus.keyspace-latest.cfg";
        return options(
                ShortRun.option(),
                annulus(),
                editConfigurationFilePut(file, "name", "packed"),
                editConfigurationFilePut(file, "compression", "zstd"),
                editConfigurationFilePut(latestFile, "name", "latest"),
                editConfigurationFilePut(latestFile, "mode", "last-write-wins"));
    }

    @Test
    public void injectionWaitsAsLongAsConfigured() {
        assertEquals("120000", System.getProperty("pax.exam.service.timeout"));
    }

    @Test
    public void whatIsPutIsGot() throws Exception {
        byte[] key = bytes("greeting");
        WriteResult written = await(keyspace.put(key, bytes("hello")));
        assertEquals(1, written.receipt().copies());
        ReadResult.Found found = (ReadResult.Found) await(keyspace.get(key));
        assertArrayEquals(bytes("hello"), found.single());

        await(keyspace.put(key, bytes("goodbye"), WriteOptions.replacing(found.context())));
        assertArrayEquals(bytes("goodbye"), await(keyspace.get(key)).value().orElseThrow());

        await(keyspace.delete(
                key, WriteOptions.replacing(await(keyspace.get(key)).context())));
        assertTrue(await(keyspace.get(key)) instanceof ReadResult.Tombstone);
    }

    @Test
    public void largestValueIsKept() throws Exception {
        byte[] value = new byte[keyspace.settings().maxValueBytes()];
        value[value.length - 1] = 42;
        await(keyspace.put(bytes("large"), value));
        assertArrayEquals(value, await(keyspace.get(bytes("large"))).value().orElseThrow());
    }

    /** What is nested in the bundle for it works in the framework. */
    @Test
    public void aKeyspaceOfAnotherCompressionIsKept() throws Exception {
        assertEquals(Compression.ZSTD, packed.settings().storage().compression());
        byte[] value = bytes("words, words, words; ".repeat(10_000));
        await(packed.put(bytes("large"), value));
        assertArrayEquals(value, await(packed.get(bytes("large"))).value().orElseThrow());
    }

    /** A replica that a node with a clock ahead has written to. */
    @Test
    public void aListenerOfAnyBundleIsToldOfValuesThatLost() throws Exception {
        byte[] key = bytes("race");
        long ahead = System.currentTimeMillis() + 3_600_000 << 16;
        byte[] winner = versioning.register(new Stamp(new Dot(1, 1), ahead, 0), Optional.of(bytes("later")));
        CompletableFuture<Durability> stored = new CompletableFuture<>();
        runtime.loop()
                .execute(() -> storage.openTable(TableSpec.of(latest.settings(), versioning))
                        .append(
                                Token.of(key),
                                key,
                                winner,
                                Completion.of(stored::complete, stored::completeExceptionally)));
        await(stored);
        BlockingQueue<DiscardedWrite> told = new LinkedBlockingQueue<>();
        ServiceRegistration<DiscardListener> registration =
                bundles.registerService(DiscardListener.class, told::add, null);

        WriteResult written = await(latest.put(key, bytes("earlier")));

        assertTrue(written.discarded());
        DiscardedWrite lost = told.poll(30, TimeUnit.SECONDS);
        assertEquals(written.dot(), lost.dot());
        assertArrayEquals(bytes("earlier"), lost.value().orElseThrow());
        assertArrayEquals(bytes("later"), await(latest.get(key)).value().orElseThrow());
        registration.unregister();
    }

    /** As components do that ask while they are activated; there are more keyspaces here than threads for answers. */
    @Test
    public void whoAsksWhileAKeyspaceIsOfferedIsAnswered() throws Exception {
        BlockingQueue<Object> told = new LinkedBlockingQueue<>();
        ServiceListener consumer = event -> {
            if (event.getType() == ServiceEvent.REGISTERED) {
                Keyspace offered = (Keyspace) bundles.getService(event.getServiceReference());
                told.add(offered.get(bytes("early"))
                        .toCompletableFuture()
                        .handle((found, failure) -> failure == null ? found : failure)
                        .join());
            }
        };
        bundles.addServiceListener(consumer, "(objectClass=" + Keyspace.class.getName() + ")");
        await(annulus.drain(20_000));
        assertNull(bundles.getServiceReference(Keyspace.class));
        annulus.undoDrain();
        for (int keyspaces = 0; keyspaces < 3; keyspaces++) {
            Object answer = told.poll(30, TimeUnit.SECONDS);
            assertTrue(String.valueOf(answer), answer instanceof ReadResult);
        }
        bundles.removeServiceListener(consumer);
    }

    @Test
    public void aReferenceWithoutAFilterNeverSeesOnlyAnotherKeyspace() throws Exception {
        BlockingQueue<Object> best = new LinkedBlockingQueue<>();
        ServiceListener consumer = event -> {
            if (!"default".equals(event.getServiceReference().getProperty("kv.keyspace"))) {
                best.add(bundles.getServiceReference(Keyspace.class).getProperty("kv.keyspace"));
            }
        };
        bundles.addServiceListener(consumer, "(objectClass=" + Keyspace.class.getName() + ")");

        await(annulus.drain(20_000));
        annulus.undoDrain();

        for (int event = 0; event < 4; event++) {
            assertEquals("default", best.poll(30, TimeUnit.SECONDS));
        }
        bundles.removeServiceListener(consumer);
    }

    @Test
    public void dataLiesBesideTheInstallationAndNotInTheBundleCache() {
        assertTrue(annulus.status().serving());
        assertTrue(new File(System.getProperty("karaf.base"), "annulus/log").isDirectory());
        assertFalse(new File(System.getProperty("karaf.data"), "annulus").exists());
    }

    @Test
    public void nothingIsLeftOfABundleThatStopsWhileItAsks() throws Exception {
        Bundle restless = bundles.installBundle("test:restless", consumer());
        restless.start();
        WeakReference<ClassLoader> loader =
                new WeakReference<>(restless.adapt(BundleWiring.class).getClassLoader());
        within(30, () -> clientsOf("restless") == 1 && loadOf("restless").perSecond() > 1);

        restless.stop();

        assertEquals(0, clientsOf("restless"));
        within(30, () -> System.getProperty(RestlessConsumer.ENDED) != null);
        String ended = System.getProperty(RestlessConsumer.ENDED);
        assertTrue(ended, ended.contains("StoreClosedException") && ended.contains("bundle restless 0.0.0"));
        restless.uninstall();
        bundles.getBundle(0).adapt(FrameworkWiring.class).refreshBundles(List.of(restless));
        within(30, () -> {
            System.gc();
            return loader.get() == null;
        });
    }

    private long clientsOf(String bundle) {
        return annulus.clients().stream()
                .filter(figures -> figures.client().name().equals(bundle))
                .count();
    }

    private ClientFigures.Load loadOf(String bundle) {
        return annulus.clients().stream()
                .filter(figures -> figures.client().name().equals(bundle))
                .findFirst()
                .orElseThrow()
                .load();
    }

    private static InputStream consumer() throws IOException {
        Map<String, String> headers = Map.of(
                "Bundle-SymbolicName", "restless",
                "Bundle-Activator", RestlessConsumer.class.getName(),
                "Import-Package", "io.annulus.api,org.osgi.framework");
        return new ByteArrayInputStream(
                ConsumerJars.jar(headers, ConsumerJars.classes(RestlessConsumer.class, "RestlessConsumer")));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
