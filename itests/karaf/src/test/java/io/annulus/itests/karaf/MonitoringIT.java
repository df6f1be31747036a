package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static io.annulus.itests.karaf.Probes.within;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.replaceConfigurationFile;

import io.annulus.api.Keyspace;
import io.annulus.exam.AnnulusOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.TabularData;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.MethodSorters;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.ops4j.pax.exam.util.Filter;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.event.EventConstants;
import org.osgi.service.event.EventHandler;

/**
 * A Karaf with the features {@code annulus-http} and {@code annulus-health}, and with the HTTP and console settings of our
 * distribution. The tests whose names begin with "with" change the configuration, and therefore run last.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class MonitoringIT {

    private static final String SERVER = "http://127.0.0.1:" + System.getProperty(AnnulusOptions.HTTP_PORT);
    private static final String ADDRESSES = "org.ops4j.pax.web.listening.addresses";
    private static final String FOLLOW = "annulus.http.follow.node";

    @Inject
    private BundleContext context;

    @Inject
    @Filter(value = "(kv.keyspace=default)", timeout = 120_000)
    private Keyspace keyspace;

    @Inject
    private SessionFactory sessions;

    @Configuration
    public static Option[] karaf() throws IOException {
        Path etc = Path.of(System.getProperty("annulus.root"), "karaf-assembly", "target", "assembly", "etc");
        Properties framework = new Properties();
        framework.load(new StringReader(Files.readString(etc.resolve("config.properties"))));
        String acl = "org.apache.karaf.command.acl.shell.cfg";
        return options(
                ShortRun.option(),
                annulus("annulus-http", "annulus-health"),
                Etc.withoutWriteBack(),
                editConfigurationFilePut("etc/config.properties", ADDRESSES, framework.getProperty(ADDRESSES)),
                editConfigurationFilePut("etc/config.properties", FOLLOW, framework.getProperty(FOLLOW)),
                replaceConfigurationFile("etc/" + acl, etc.resolve(acl).toFile()),
                editConfigurationFilePut("etc/users.properties", "prometheus", "secret,viewer"),
                editConfigurationFilePut("etc/users.properties", "viewer", "secret,ssh"));
    }

    @Test
    public void operationsAreCounted() throws Exception {
        byte[] key = "key".getBytes(StandardCharsets.UTF_8);
        keyspace.put(key, key).toCompletableFuture().get(30, TimeUnit.SECONDS);

        await("/annulus/metrics", 200, "annulus_operation_seconds_count{keyspace=\"default\",operation=\"put\"} 1\n");
        await("/annulus/metrics", 200, "\nannulus_storage_open 1\n");
    }

    @Test
    public void theRingPageIsServedWithWhatItShows() throws Exception {
        await("/annulus", 200, "<title>Annulus</title>");
        await("/annulus/live.js", 200, "new URL('live'");
        URL live = new URL(SERVER + "/annulus/live");
        HttpURLConnection connection = (HttpURLConnection) live.openConnection();
        try (BufferedReader events =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            String first = events.readLine();
            assertTrue(first, first.startsWith("data: {\"at\":") && first.contains("\"standing\":\"owner\""));
        } finally {
            connection.disconnect();
        }
    }

    @Test
    public void aNodeThatIsStoppedLivesAndIsNotReady() throws Exception {
        await("/annulus/health/ready", 200, "yes\n");
        await("/annulus/health/other", 404, "/annulus/health/live");
        BlockingQueue<String> topics = new LinkedBlockingQueue<>();
        EventHandler handler = event -> topics.add(event.getTopic());
        ServiceRegistration<EventHandler> listening = context.registerService(
                EventHandler.class,
                handler,
                new Hashtable<>(Map.of(EventConstants.EVENT_TOPIC, "io/annulus/node/stopped")));
        Bundle replication = Probes.bundle(context, "io.annulus.replication");
        replication.stop();
        try {
            await("/annulus/health/ready", 503, "the node has not started");
            await("/annulus/health/live", 200, "yes\n");
            await("/system/health?tags=readiness", 503, "the node has not started");
            await("/system/health?tags=liveness", 200, "\"status\":\"OK\"");
            assertEquals("io/annulus/node/stopped", topics.poll(30, TimeUnit.SECONDS));
            assertTrue(ManagementFactory.getPlatformMBeanServer()
                    .queryNames(new ObjectName("io.annulus:type=Node"), null)
                    .isEmpty());
        } finally {
            listening.unregister();
            replication.start();
        }
        await("/annulus/health/ready", 200, "yes\n");
        await("/system/health?tags=kv", 200, "Annulus ring");
    }

    @Test
    public void jmxShowsTheNodeByOpenTypes() throws Exception {
        await("/annulus/health/ready", 200, "yes\n");
        MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
        assertEquals(true, jmx.getAttribute(new ObjectName("io.annulus:type=Node"), "Serving"));
        TabularData members = (TabularData) jmx.getAttribute(new ObjectName("io.annulus:type=Node"), "Members");
        assertEquals(1, members.size());
        ObjectName keyspaces = new ObjectName("io.annulus:type=Keyspace,name=default");
        assertEquals("synced", jmx.getAttribute(keyspaces, "Durability"));
        assertEquals("open", jmx.getAttribute(new ObjectName("io.annulus:type=Storage"), "State"));
        assertEquals(0L, jmx.getAttribute(new ObjectName("io.annulus:type=Repair"), "Healed"));
    }

    @Test
    public void aDumpOfKarafHasOurFiles() throws Exception {
        await("/annulus/health/ready", 200, "yes\n");
        Path folder = Files.createTempDirectory("dump");
        ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("org.apache.karaf:type=diagnostic,name=root"),
                        "createDump",
                        new Object[] {true, folder.toString(), true, true},
                        new String[] {"boolean", "java.lang.String", "boolean", "boolean"});
        String status = Files.readString(folder.resolve("annulus/status.txt"));
        assertTrue(status, status.contains("serving  yes"));
        assertTrue(Files.exists(folder.resolve("annulus/configuration.txt")));
    }

    @Test
    public void onlyAdministratorsReadFilesInTheConsole() throws Exception {
        Console console = new Console(sessions);
        Etc.write("sample.txt", "one line\n");
        String file = Etc.file("sample.txt").toString();
        assertTrue(console.run("cat " + file).contains("one line"));
        for (String command : List.of(
                "cat ",
                "tac -f ",
                "source ",
                "head ",
                "tail -n 1 ",
                "sort ",
                "wc ",
                "grep -i line ",
                "echo line > ",
                "exec cat ")) {
            assertRefused(console, command + file);
        }
        assertRefused(console, "$.context bundles");
        assertTrue(console.run("echo one line | grep -i LINE | head -n 1", "viewer")
                .contains("one"));
    }

    private static void assertRefused(Console console, String command) {
        String refusal = assertThrows(command, Exception.class, () -> console.run(command, "viewer"))
                .toString();
        assertTrue(
                command + ": " + refusal,
                refusal.contains("Command not found: shell:") || refusal.contains("Insufficient credentials"));
    }

    @Test
    public void withARoleOnlyHealthChecksStayOpen() throws Exception {
        await("/annulus/metrics", 200, "annulus_serving");
        Etc.write("annulus.http.cfg", "role = viewer\n");
        for (String path : List.of("/annulus/metrics", "/annulus/", "/annulus/live")) {
            await(path, 401, "password");
            assertTrue(path, ask(SERVER + path, "prometheus:wrong").startsWith("401"));
            assertTrue(path, ask(SERVER + path, "viewer:secret").startsWith("403"));
        }
        assertTrue(ask(SERVER + "/annulus/metrics", "prometheus:secret").contains("annulus_serving"));
        await("/annulus/health/live", 200, "yes\n");

        Etc.write("annulus.http.cfg", "rol = viewer\n");
        await("/annulus/metrics", 503, "annulus.http.cfg is invalid");
        await("/annulus/health/live", 200, "yes\n");
    }

    @Test
    public void withAnotherHostHttpFollowsTheNodeUnlessAnAddressIsSet() throws Exception {
        awaitOnlyAt("127.0.0.1");
        Etc.write("annulus.node.cfg", Files.readString(Etc.file("annulus.node.cfg")) + "\nhost = 127.0.0.2\n");
        awaitOnlyAt("127.0.0.2");
        Etc.write(
                "org.ops4j.pax.web.cfg",
                Files.readString(Etc.file("org.ops4j.pax.web.cfg")) + "\n" + ADDRESSES + " = 127.0.0.3\n");
        awaitOnlyAt("127.0.0.3");
    }

    private static void awaitOnlyAt(String host) throws Exception {
        await(SERVER.replace("127.0.0.1", host), "/annulus/health/live", 200, "yes\n");
        for (String other : List.of("127.0.0.1", "127.0.0.2", "127.0.0.3")) {
            assertTrue(
                    other,
                    other.equals(host)
                            || ask(SERVER.replace("127.0.0.1", other), "").startsWith("no answer"));
        }
    }

    private static void await(String path, int status, String text) throws Exception {
        await(SERVER, path, status, text);
    }

    /** Karaf's HTTP service takes servlets in its own time. */
    private static void await(String server, String path, int status, String text) throws Exception {
        within(60, () -> ask(server + path, ""), answer -> answer.startsWith(status + "\n") && answer.contains(text));
    }

    private static String ask(String url, String credentials) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) new URL(url).openConnection(Proxy.NO_PROXY);
        if (!credentials.isEmpty()) {
            connection.setRequestProperty(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        try {
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return status + "\n" + (body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (ConnectException e) {
            return "no answer\n" + e.getMessage();
        } finally {
            connection.disconnect();
        }
    }
}
