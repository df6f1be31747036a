package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annulus.http.Browser;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.JavaCommand;
import io.annulus.rig.process.KarafProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The status page of a real Karaf in a browser, while the nodes of its cluster have real faults. Each test leaves the cluster healthy, and its
 * pictures in target.
 */
@Tag("thorough")
class StatusPageIT {

    private static final Path ROOT = Path.of(System.getProperty("annulus.root"));
    private static final Path PICTURES = ROOT.resolve("itests/karaf/target");
    private static final int KEYSPACES = 20;
    private static final String RESERVE = "annulus.storage/reserve.bytes";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static Browser browser;
    private static LocalCluster cluster;
    private static KarafProcess karaf;
    private static URI page;

    @BeforeAll
    static void start(@TempDir Path profile) throws Exception {
        browser = Browser.start(profile);
        cluster = LocalCluster.inTarget(3)
                .withProgram(OperatedNode.class, JavaCommand.SMALL)
                .withKeyspace("default", "causal");
        IntStream.range(1, KEYSPACES).forEach(i -> cluster.withKeyspace("keyspace" + i, "causal"));
        int port = Ports.free();
        page = URI.create("http://" + Ports.HOST + ":" + port + "/annulus/");
        Path archive = ROOT.resolve(
                "karaf-assembly/target/annulus-karaf-assembly-" + System.getProperty("annulus.version") + ".tar.gz");
        karaf = KarafProcess.unpack(archive, cluster.directory().resolve("karaf"))
                .environment("EXTRA_JAVA_OPTS", ShortRun.FLAGS)
                .configure("org.ops4j.pax.web.cfg", Map.of("org.osgi.service.http.port", port));
        cluster.node(0).spawnIn(karaf);
        cluster.node(1).spawn();
        cluster.node(2).spawn().awaitServing();
        cluster.node(1).awaitServing();
        karaf.await("kv:keyspaces", "keyspace" + (KEYSPACES - 1), 120);
        karaf.run("feature:install annulus-http");
        awaitRing(200, "yes");
        browser.open(page.toString());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {browser, karaf, cluster}) {
            if (part != null) {
                part.close();
            }
        }
    }

    @BeforeEach
    @AfterEach
    void awaitCalm() throws Exception {
        awaitRing(200, "yes");
        browser.awaitText("#summary", "No problems");
        browser.await("document.querySelector('#problems li') === null");
    }

    @Test
    void installingTheFeatureLeavesNoEventAboutComponents() throws Exception {
        karaf.run("feature:install annulus-resp");
        // The watch looks once a second, and the page shows the next frame.
        Await.millis(3_000);
        browser.check("!document.getElementById('events').textContent.includes('is disabled')");
    }

    @Test
    void aFrozenNodeDimsItsPage() throws Exception {
        cluster.node(0).process().signal("STOP");
        try {
            assertStale("frozen");
        } finally {
            cluster.node(0).process().signal("CONT");
        }
    }

    @Test
    void aDeadNodeDimsItsPageAndOneThatCannotStartSaysWhy() throws Exception {
        cluster.node(0).kill();
        assertStale("dead");

        cluster.node(0).set("annulus.node/port", "78oo").spawnIn(karaf);
        awaitRing(503, "has not started");
        browser.awaitText("#problems", "78oo");
        browser.check(
                "document.getElementById('state').className === 'error' && document.querySelector('main').hidden");
        photograph("not-started");

        cluster.node(0).kill().set("annulus.node/port", cluster.node(0).port()).spawnIn(karaf);
    }

    @Test
    void fullDisksOfTheOthersAreOneProblemEverywhere() throws Exception {
        assumeTrue(PICTURES.toFile().getUsableSpace() < 1L << 40, "no reserve is larger than this disk's free space");
        restartOthersWith("1TiB");

        assertOnlyProblem("node1 and node2", "Default writes fail for 100 % of the keys in every keyspace.");
        browser.awaitText("#keyspaces tbody td:nth-child(2)", "0 %");
        browser.awaitText("#nodes tbody tr:nth-child(2)", "has a problem");
        photograph("full-disks");
        awaitRing(503, "The disk is full");
        assertTrue(karaf.attempt("kv:put a b").text().contains("disk"));
        for (String command : List.of("kv:status", "kv:status --check", "kv:doctor")) {
            String output = karaf.attempt(command).text();
            assertTrue(output.contains("node1 and node2") && output.contains("Default writes fail"), output);
        }
        assertTrue(get("metrics").contains("annulus_cluster_problem{kind=\"storage\",severity=\"error\"} 1"));

        restartOthersWith("512MiB");
    }

    @Test
    void nodesThatAreDownAreOneProblemAndTheirReturnIsNone() throws Exception {
        cluster.node(2).kill();
        assertOnlyProblem(
                "node2 is down.",
                "The quorums hold, so default calls work. One more failure can stop them in every keyspace.");
        browser.awaitText("#problems", "Start the node");
        photograph("one-down");

        cluster.node(1).kill();
        assertOnlyProblem("node1 and node2 are down.", "Default reads and writes fail");
        photograph("two-down");

        browser.ask(
                "new MutationObserver(() => [...document.querySelectorAll('#problems b')].forEach(cause =>"
                        + " window.falseAlarm ||= !cause.textContent.endsWith(' down.') && cause.textContent))"
                        + ".observe(document.getElementById('problems'), {subtree: true, childList: true, characterData: true})");
        cluster.node(1).spawn();
        cluster.node(2).spawn().awaitServing();
        cluster.node(1).awaitServing();
        awaitCalm();
        assertEquals("{\"value\":false}", browser.ask("window.falseAlarm ?? false"));
    }

    @Test
    void aNodeThatIsDownForMaintenanceIsANote() throws Exception {
        cluster.node(2).ask("maintenance");
        browser.awaitText("#problems", "node2 is in maintenance.");
        cluster.node(2).kill();

        browser.awaitText("#problems", "node2 is down for maintenance.");
        browser.awaitText("#summary", "No problems");
        photograph("maintenance");

        cluster.node(2).spawn().awaitServing();
    }

    @Test
    void drainedNodesDoNotServe() throws Exception {
        cluster.node(1).ask("drain");
        cluster.node(2).ask("drain");

        assertOnlyProblem("node1 and node2: The node is drained", "Calls through node1 and node2 fail.");
        browser.awaitText("#nodes tbody tr:nth-child(2)", "not serving");
        photograph("drained");

        cluster.node(1).ask("undo-drain");
        cluster.node(2).ask("undo-drain");
    }

    @Test
    void aJoinShowsItsProgressAndAJoinerThatDiesStays() throws Exception {
        cluster.node(1).ask("fill");
        LocalNode joiner = cluster.add().spawn().awaitServing();
        joiner.ask("join-slowly");
        browser.awaitText("#ring .move title", "node3 streams from");
        browser.awaitText("#ring", "% streamed");
        photograph("joining");

        joiner.kill();

        assertOnlyProblem("node3 is down.", "is stuck, because it adds node3 to the ring.");
        browser.awaitText("#nodes tbody tr:nth-child(4)", "down");
        browser.awaitText("#jobs li", "node3 must stream");
        browser.check("document.querySelector('#jobs li').textContent.length < 400");
        photograph("joiner-dead");
        String doctor = karaf.attempt("kv:doctor").text();
        Matcher advice = Pattern.compile("kv:job --cancel \\d+").matcher(doctor.replaceAll("\\s+", " "));
        assertTrue(advice.find(), doctor);
        karaf.run(advice.group());
    }

    @Test
    void aBackupThatFailsOnAnotherNodeIsListedWithItsCause(@TempDir Path folder) throws Exception {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        LocalNode taker = cluster.node(1)
                .stop()
                .set("annulus.backup/path", backups)
                .set("annulus.backup/every", "10s")
                .set("annulus.backup/slices", 1);
        taker.spawn().awaitServing();
        karaf.await("kv:backup status", "node1", 60);

        Files.move(backups, folder.resolve("unmounted"));

        browser.awaitText("#problems", backups.toString());
        photograph("backup-failed");

        taker.stop().set("annulus.backup/path", "").spawn().awaitServing();
        karaf.run("kv:backup end-series");
    }

    private static void restartOthersWith(String reserve) throws IOException, InterruptedException {
        for (LocalNode node : List.of(cluster.node(1), cluster.node(2))) {
            node.stop().set(RESERVE, reserve).spawn().awaitServing();
        }
    }

    private static void assertOnlyProblem(String cause, String effect) throws IOException, InterruptedException {
        browser.awaitText("#problems b", cause);
        browser.awaitText("#problems p", effect);
        browser.awaitText("#summary", "1 problem");
    }

    private static void assertStale(String picture) throws IOException, InterruptedException {
        browser.awaitText("#summary", "node0 is not responding");
        browser.awaitText("#detail", "Everything below is from");
        browser.check("getComputedStyle(document.querySelector('main')).opacity < 0.5");
        photograph(picture);
    }

    private static void photograph(String name) throws IOException, InterruptedException {
        browser.photograph(PICTURES.resolve("status-page-" + name + ".png"));
    }

    private static void awaitRing(int status, String text) throws Exception {
        Await.until("the ring check says " + status + " " + text, Duration.ofMinutes(3), () -> {
            Await.millis(250);
            String answer = get("health/ring");
            return answer.startsWith(status + " ") && answer.contains(text);
        });
    }

    /** The status and the body, or why there is none. */
    private static String get(String path) throws InterruptedException {
        try {
            HttpResponse<String> response = CLIENT.send(
                    HttpRequest.newBuilder(page.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
