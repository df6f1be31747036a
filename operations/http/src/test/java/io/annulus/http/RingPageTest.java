package io.annulus.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.annulus.monitoring.FakeAnnulus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page in a browser, where there is one: Debian has it as chromium and chromium-driver. Leaves its pictures in target. */
@Tag("slow")
class RingPageTest {

    private static final Path PICTURES = Path.of("target");

    /** What the page is sent, one after the other; an empty one ends it. */
    private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final FakeAnnulus node = new FakeAnnulus();
    private HttpServer server;
    private Browser browser;

    @BeforeEach
    void open(@TempDir Path profile) throws IOException, InterruptedException {
        Optional<Path> chromium = Browser.program("chromium");
        Optional<Path> driver = Browser.program("chromedriver");
        assumeTrue(chromium.isPresent() && driver.isPresent(), "there is no chromium, or no chromedriver");
        node.down.add(2);
        frames.add(PageState.of(FakeScene.scene(node)));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/annulus/", this::serve);
        server.start();
        try {
            browser = new Browser(chromium.get(), driver.get(), profile);
        } catch (IOException e) {
            abort("chromium does not start here: " + e.getMessage());
        }
        browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/annulus/");
        awaitNodes(4);
    }

    @AfterEach
    void close() throws IOException {
        frames.add("");
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.stop(0);
        }
        threads.shutdownNow();
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring("/annulus/".length());
        exchange.getResponseHeaders().set("Content-Security-Policy", Page.POLICY);
        if (path.equals("live")) {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
            exchange.sendResponseHeaders(200, 0);
            try {
                for (String frame = frames.take(); !frame.isEmpty(); frame = frames.take()) {
                    exchange.getResponseBody().write(("data: " + frame + "\n\n").getBytes(StandardCharsets.UTF_8));
                    exchange.getResponseBody().flush();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        } else {
            Page page = Page.at(path).orElseThrow();
            exchange.getResponseHeaders().set("Content-Type", page.type());
            exchange.sendResponseHeaders(200, page.bytes().length);
            exchange.getResponseBody().write(page.bytes());
        }
        exchange.close();
    }

    @Test
    void showsTheClusterAsANodeSeesIt() throws IOException, InterruptedException {
        assertAnswer("\"Annulus: n0 in region east\"", "document.title");
        assertAnswer("\"as seen by n0 in region east\"", text("#opinion"));
        assertAnswer("4", "document.querySelectorAll('#ring .node').length");
        assertAnswer("\"n2\"", "document.querySelector('#ring .node.down').dataset.name");
        assertAnswer("\"n0 streams from n3\"", text("#ring .move title"));
        assertAnswer("\"3 of 4\"", text("#ring .count"));
        assertAnswer("\"down for 60 s\"", text("#nodes tbody tr:nth-child(3) td:nth-child(4)"));
        assertAnswer("\"900 operations per second\"", text("#rate-now"));
        assertAnswer("\"\"", text("#link"));
        String console = browser.console();
        // Without a network, the browser's own start page logs messages too.
        assertFalse(console.replace("\"message\":\"chrome://", "").contains("\"message\""), console);
        browser.photograph(PICTURES.resolve("ring-page-light.png"));
        browser.prefer("dark");
        browser.photograph(PICTURES.resolve("ring-page-dark.png"));
    }

    @Test
    void saysPlainlyWhatIsWrong() throws IOException, InterruptedException {
        assertAnswer("\"3 problems\"", text("#summary"));
        assertAnswer("\"a problem\"", text("#problems li"));
        assertAnswer("\"n2 is down: no response for 60 s.\"", text("#problems li:nth-child(2)"));
        assertAnswer(
                "\"n1 marks n0 suspect, but n0 sees it as up. Check the network between n1 and n0.\"",
                text("#problems li:nth-child(3)"));
    }

    @Test
    void showsTheTypesOfAMapAsText() throws IOException, InterruptedException {
        node.agreed = node.agreed.with("map/carts", "java.lang.String -> <b>Cart</b>");
        node.nodes = 8;
        frames.add(PageState.of(FakeScene.scene(node)));
        awaitNodes(8);
        assertAnswer("true", text("#keyspaces .map") + " === 'map, available: java.lang.String -> <b>Cart</b>'");
    }

    /** Somebody else's opinion is there without being asked for: first of all one that differs. */
    @Test
    void showsWhatAnotherNodeBelievesBesideIt() throws IOException, InterruptedException {
        assertAnswer("\"n1\"", "document.getElementById('other').value");
        assertAnswer("\"n1 sees\"", text("#nodes thead th:nth-child(5)"));
        assertAnswer("\"suspect\"", text("#nodes tbody tr:nth-child(1) td:nth-child(5)"));
    }

    @Test
    void theKeyboardFindsTheKeysOfANode() throws IOException, InterruptedException {
        browser.press(Browser.TAB);
        assertAnswer("\"other\"", "document.activeElement.id");
        // Lists that are too long for their place can be reached too, so it may take some presses more.
        browser.ask("document.querySelector('#nodes tr[tabindex=\"0\"]').focus()");
        assertAnswer("\"n0\"", "document.activeElement.dataset.name");
        assertAnswer("3", "document.querySelectorAll('#ring .node.dim').length");
        browser.press(Browser.DOWN);
        assertAnswer("\"n1\"", "document.activeElement.dataset.name");
        frames.add(PageState.of(FakeScene.scene(node)));
        node.nodes = 8;
        frames.add(PageState.of(FakeScene.scene(node)));
        awaitNodes(8);
        assertAnswer("\"n1\"", "document.activeElement.dataset.name");
    }

    @Test
    void nothingMovesWhenSomethingGoesWrong() throws IOException, InterruptedException {
        String places = "[...document.querySelectorAll('section')].map((one) => one.offsetTop).join()";
        String before = browser.ask(places);
        node.down.addAll(Set.of(0, 1, 3));
        frames.add(PageState.of(FakeScene.scene(node)));
        browser.await("document.querySelectorAll('#ring .node.down').length == 4");
        assertEquals(before, browser.ask(places));
    }

    @Test
    void manyNodesFitOnALaptopAndOnAPhone() throws IOException, InterruptedException {
        node.nodes = 64;
        frames.add(PageState.of(FakeScene.scene(node)));
        awaitNodes(64);
        String fits = "document.documentElement.scrollWidth <= innerWidth";
        assertAnswer("true", fits);
        browser.photograph(PICTURES.resolve("ring-page-64-nodes.png"));
        browser.narrow(390, 1_600);
        assertAnswer("true", fits);
        browser.photograph(PICTURES.resolve("ring-page-phone.png"));
    }

    @Test
    void namesAreNeverMarkup() throws IOException, InterruptedException {
        assertAnswer("0", "document.querySelectorAll('#events b').length");
        assertAnswer("true", "document.getElementById('events').textContent.includes('<b>bold</b> is up')");
    }

    private void awaitNodes(int count) throws IOException, InterruptedException {
        browser.await("document.querySelectorAll('#nodes tbody tr').length == " + count);
    }

    private static String text(String selector) {
        return "document.querySelector('" + selector + "').textContent";
    }

    private void assertAnswer(String value, String expression) throws IOException, InterruptedException {
        assertEquals("{\"value\":" + value + "}", browser.ask(expression));
    }
}
