package io.annulus.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.ClusterProblem.Severity;
import io.annulus.api.ring.RingJob;
import io.annulus.monitoring.FakeAnnulus;
import io.annulus.spi.storage.Job;
import io.annulus.support.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page makes of frames and refusals, in a browser. Leaves its pictures in target. */
@Tag("slow")
class RingPageTest {

    private static final Path PICTURES = Path.of("target");
    private static final String LONG_NAME = "a-keyspace-with-a-name-that-is-as-long-as-a-name-may-ever-be";
    private static final String LONG_NODE_NAME = "annulus-production-eu-central-with-a-very-long-name-of-a-pod-";
    private static final String IS_STALE = "document.body.classList.contains('stale')";

    private static Browser browser;

    private final FakeAnnulus node = new FakeAnnulus();
    private PageServer server;

    @BeforeAll
    static void startBrowser(@TempDir Path profile) throws IOException, InterruptedException {
        browser = Browser.start(profile);
    }

    @AfterAll
    static void closeBrowser() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void open() throws IOException, InterruptedException {
        node.down.add(2);
        node.listed = List.of(FakeAnnulus.entry(Severity.WARNING, "n2 is down.", false));
        server = new PageServer();
        send();
        browser.narrow(1_280, 1_500);
        browser.prefer("light");
        browser.open(server.page().toString());
        awaitNodes(4);
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        browser.open("about:blank");
        browser.console();
        server.close();
    }

    @Test
    void showsTheClusterAsANodeSeesIt() throws IOException, InterruptedException {
        assertText("title", "Annulus: n0 in region east");
        assertText("#opinion", "as seen by n0 in region east");
        browser.check("document.querySelector('#ring .node.down').dataset.name === 'n2'");
        assertText("#ring .move title", "n0 streams from n3");
        assertText("#ring .count", "3 of 4");
        assertText("#nodes tbody tr:nth-child(3) td:nth-child(2)", "down for 60 s");
        assertText("#rate-now", "900 operations per second");
        String console = browser.console();
        // Without a network, the browser's own start page logs messages too.
        assertFalse(console.replace("\"message\":\"chrome://", "").contains("\"message\""), console);
        browser.photograph(PICTURES.resolve("ring-page-light.png"));
        browser.prefer("dark");
        browser.photograph(PICTURES.resolve("ring-page-dark.png"));
    }

    /** In the scene, n1 suspects n0. That is an old opinion, and no problem unless the node lists it. */
    @Test
    void showsTheNodesListWholeAndAddsNothing() throws IOException, InterruptedException {
        assertText("#summary", "1 problem");
        assertText("#problems", "Warningn2 is down.Calls work.Start it.");

        node.listed = Stream.concat(
                        IntStream.range(0, 6)
                                .mapToObj(i -> FakeAnnulus.entry(Severity.ERROR, "<b>Fault</b> " + i, false)),
                        Stream.of(FakeAnnulus.entry(Severity.WARNING, "It has just begun.", true)))
                .toList();
        send();
        browser.awaitText("#summary", "6 problems");
        assertText("#problems b", "<b>Fault</b> 0");
        browser.check("(box => box.scrollHeight <= box.clientHeight)(document.getElementById('state'))");
    }

    @Test
    void aStreamThatEndsIsNoAlarm() throws IOException, InterruptedException {
        browser.ask("new MutationObserver(() => window.alarmed ||= " + IS_STALE
                + ").observe(document.body, {attributes: true})");
        server.pauseMillis = 1;
        assertTrue(server.framesSent.tryAcquire(320, 1, TimeUnit.MINUTES));
        server.pauseMillis = 100;
        node.nodes = 8;
        send();
        awaitNodes(8);
        browser.check("!window.alarmed");
    }

    @Test
    void aFrozenNodeDimsTheDataUntilItAnswersAgain() throws IOException, InterruptedException {
        server.frame = Optional.empty();
        browser.awaitText("#summary", "n0 is not responding");
        browser.awaitText("#detail", "Everything below is from");
        browser.check("getComputedStyle(document.querySelector('main')).opacity < 0.5");
        browser.photograph(PICTURES.resolve("ring-page-stale.png"));

        send();
        browser.await("!" + IS_STALE);
    }

    @Test
    void aChangedPasswordIsNoDeadNode() throws IOException, InterruptedException {
        server.policy = new AccessPolicy.RoleRequired("karaf", "viewer");
        browser.open(server.page().toString().replace("//", "//viewer:secret@"));
        awaitNodes(4);

        server.password = "another";

        browser.awaitText("#summary", "The login was refused");
        browser.check(IS_STALE + " && document.querySelector('#detail a') !== null");
    }

    @Test
    void tooManyViewersAreNoDeadNode() throws IOException, InterruptedException {
        List<InputStream> viewers = new ArrayList<>();
        HttpClient client = HttpClient.newHttpClient();
        try (PageServer full = new PageServer()) {
            for (int i = 0; i < 16; i++) {
                HttpRequest live =
                        HttpRequest.newBuilder(full.page().resolve("live")).build();
                viewers.add(client.send(live, HttpResponse.BodyHandlers.ofInputStream())
                        .body());
            }
            browser.open(full.page().toString());
            browser.awaitText("#summary", "Too many viewers");
        }
        for (InputStream viewer : viewers) {
            viewer.close();
        }
    }

    @Test
    void aRedrawKeepsTheSelectionAndLeavesTheLiveRegionAlone() throws IOException, InterruptedException {
        browser.ask("getSelection().selectAllChildren(document.querySelector('#problems b'))");
        browser.ask(
                "new MutationObserver(() => window.rewritten = true).observe(document.querySelector('[role=status]'),"
                        + " {subtree: true, childList: true, characterData: true})");
        node.nodes = 8;
        send();
        awaitNodes(8);
        browser.check("String(getSelection()) === 'n2 is down.' && !window.rewritten");
    }

    @Test
    void aSecondViewIsShownOnRequestAndCanBeTurnedOff() throws IOException, InterruptedException {
        assertText("#nodes th:nth-child(3)", "State");
        choose("n1");
        assertText("#nodes th:nth-child(3)", "n1 sees");
        assertText("#nodes tbody td:nth-child(3)", "suspect");
        choose("");
        node.nodes = 8;
        send();
        awaitNodes(8);
        assertText("#nodes th:nth-child(3)", "State");
    }

    @Test
    void theKeyboardFindsTheKeysOfANode() throws IOException, InterruptedException {
        browser.ask("document.getElementById('other').focus()");
        browser.press(Browser.TAB);
        browser.check(
                "document.activeElement.dataset.name === 'n0' && document.querySelectorAll('#ring .node.dim').length === 3");
        browser.press(Browser.DOWN);
        node.nodes = 8;
        send();
        awaitNodes(8);
        browser.check("document.activeElement.dataset.name === 'n1'");
    }

    @Test
    void smallThingsAreRight() throws IOException, InterruptedException {
        server.frame = Optional.of(PageState.of(FakeScene.scene(node, RingJob.State.DONE, Job.State.DONE, 1)));
        browser.awaitText("#rate-now", "1 operation per second");
        browser.check("document.querySelector('#jobs li:last-child').textContent.startsWith('compaction')");
        browser.check("document.querySelector('#time circle.write') !== null");
        browser.check("document.querySelector('#events time').textContent.includes('2023')");
        browser.check(
                "(list => list.offsetHeight > list.parentNode.offsetHeight - 70)(document.getElementById('events'))");
        browser.check("[...document.querySelectorAll('td')].every(cell => getComputedStyle(cell).textAlign"
                + " === getComputedStyle(cell.closest('table').rows[0].cells[cell.cellIndex]).textAlign)");
    }

    @Test
    void longNamesAndManyRowsFitOnALaptopAndOnAPhone() throws IOException, InterruptedException {
        node.nodes = 64;
        node.keyspaces =
                IntStream.range(0, 200).mapToObj(i -> LONG_NAME + (100 + i)).toList();
        node.agreed = node.agreed.with(
                "backup", "0\nff 3 3000 b\nfalse\nff 1 1000 a\n1000\n1\nThe directory /var/backups is full.");
        send();
        awaitNodes(64);
        server.pauseMillis = 1_000;
        for (int width : List.of(1_280, 390)) {
            browser.narrow(width, 3_000);
            browser.photograph(PICTURES.resolve("ring-page-large-" + width + ".png"));
            browser.check("document.documentElement.scrollWidth <= " + width);
            browser.check("[...document.querySelectorAll('#keyspaces td, #backups td')]"
                    + ".every(cell => cell.getBoundingClientRect().right <= " + width + ")");
        }
        browser.awaitText("#backups", "The directory /var/backups is full.");
    }

    @Test
    void longNamesOfNodesStayDistinctAndInsideThePicture() throws IOException, InterruptedException {
        for (int nodes : List.of(5, 40)) {
            node.nodes = nodes;
            server.frame =
                    Optional.of(PageState.of(FakeScene.scene(node)).replaceAll("\\bn(\\d+)\\b", LONG_NODE_NAME + "$1"));
            awaitNodes(nodes);
            for (int width : List.of(1_280, 390)) {
                browser.narrow(width, 1_800);
                browser.photograph(PICTURES.resolve("ring-page-names-" + nodes + "-" + width + ".png"));
                browser.check("document.documentElement.scrollWidth <= " + width);
                browser.check("(labels => labels.length > 1 && new Set(labels).size === labels.length)"
                        + "([...document.querySelectorAll('#ring .label')].map(label => label.firstChild.data))");
                browser.check(
                        "(ring => [...document.querySelectorAll('#ring .label')].map(label => label.getBoundingClientRect())"
                                + ".every(box => box.left >= ring.left && box.right <= ring.right))"
                                + "(document.getElementById('ring').getBoundingClientRect())");
            }
        }
    }

    @Test
    void namesAreNeverMarkup() throws IOException, InterruptedException {
        node.agreed = node.agreed.with("map/carts", "java.lang.String -> <b>Cart</b>");
        send();
        browser.awaitText("#keyspaces .map", "map, available: java.lang.String -> <b>Cart</b>");
        browser.awaitText("#events", "<b>bold</b> is up");
    }

    private void send() {
        server.frame = Optional.of(PageState.of(FakeScene.scene(node)));
    }

    private static void choose(String other) throws IOException, InterruptedException {
        browser.ask("Object.assign(document.getElementById('other'), {value: '" + other
                + "'}).dispatchEvent(new Event('change'))");
    }

    private static void awaitNodes(int count) throws IOException, InterruptedException {
        browser.await("document.querySelectorAll('#nodes tbody tr').length === " + count);
    }

    private static void assertText(String selector, String text) throws IOException, InterruptedException {
        assertEquals(
                "{\"value\":true}",
                browser.ask("(found => found === " + Json.of(text) + " || found)(document.querySelector("
                        + Json.of(selector) + ").textContent)"));
    }
}
