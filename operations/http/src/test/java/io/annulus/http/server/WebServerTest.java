package io.annulus.http.server;

import static io.annulus.http.server.Wire.assertResponse;
import static io.annulus.http.server.Wire.readUntil;
import static io.annulus.http.server.Wire.request;
import static io.annulus.http.server.Wire.rest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.http.AccessPolicy;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebServerTest {

    private static final WebSettings ANY_PORT = new WebSettings(Map.of(WebSettings.HTTP + "port", "0"), key -> null);

    private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
    private final FakeContent content = new FakeContent();
    private final List<Socket> clients = new ArrayList<>();
    private WebServer server;

    @BeforeEach
    void start() throws IOException {
        server = new WebServer(ANY_PORT, content.routes(), Duration.ofHours(1));
    }

    @AfterEach
    void closingEndsEveryThreadWhileClientsAreConnected() throws Exception {
        server.close();
        Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
        started.removeAll(threadsBefore);
        for (Thread thread : started) {
            if (thread.getName().matches("kv-http|HTTP-Dispatcher|.*-timeout-task")) {
                thread.join(60_000);
                assertFalse(thread.isAlive(), thread.getName());
            }
        }
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void servesEveryRouteOnLoopback() throws IOException {
        assertTrue(
                server.urls().get(0).startsWith("http://127.0.0.1:"),
                server.urls().toString());
        assertResponse(302, "Location: annulus/", ask("GET /annulus"));
        assertResponse(200, "default-src 'none'", ask("GET /annulus/"));
        assertResponse(200, "annulus_serving 1", ask("GET /annulus/metrics?x=1"));
        assertResponse(200, "yes\n", ask("GET /annulus/health/live"));
        assertResponse(503, "in maintenance\n", ask("GET /annulus/health/ready"));
        assertResponse(503, "no quorum\n", ask("GET /annulus/health/stoppable"));
        assertResponse(405, "Allow: GET", ask("POST /annulus/metrics"));
        assertResponse(200, "Allow: GET", ask("OPTIONS /annulus/health/live"));
        assertResponse(200, "text/event-stream", ask("HEAD /annulus/live"));
        assertTrue(ask("HEAD /annulus/metrics").endsWith("\r\n\r\n"));
        for (String path :
                List.of("/", "/annulusx", "/annulus/other", "/annulus/health", "/annulus/health/../metrics")) {
            assertResponse(404, "/annulus/", ask("GET " + path));
        }
    }

    @Test
    void aConnectionServesSeveralRequests() throws IOException {
        Socket client = open("HEAD /annulus/health/live HTTP/1.1\r\n\r\n");
        readUntil(client, "\r\n\r\n");
        readUntil(Wire.send(client, "GET /annulus/health/live HTTP/1.1\r\n\r\n"), "yes\n");
        assertResponse(200, "annulus_serving", rest(Wire.send(client, request("GET /annulus/metrics"))));
    }

    @Test
    void aRoleGuardsAllButHealthAndEndsOpenStreams() throws IOException {
        Socket viewer = viewer();
        content.policy = new AccessPolicy.RoleRequired("karaf", "viewer");
        content.frames.add("private");
        assertFalse(rest(viewer).contains("private"));
        for (String path : List.of("/annulus/", "/annulus/page.js", "/annulus/live", "/annulus/metrics")) {
            assertResponse(
                    401,
                    path.endsWith("live") ? "Page realm" : "Basic realm",
                    ask("GET " + path, login("viewer:wrong")));
            assertResponse(403, "role", ask("GET " + path, login("admin:secret")));
            assertResponse(200, "OK", ask("HEAD " + path, login("viewer:secret")));
        }
        assertResponse(200, "yes\n", ask("GET /annulus/health/live"));
    }

    @Test
    void failedLoginsBlockNewLoginsButNeitherScrapesNorProbes() throws IOException {
        content.policy = new AccessPolicy.RoleRequired("karaf", "viewer");
        assertResponse(200, "annulus_serving", ask("GET /annulus/metrics", login("viewer:secret")));
        for (int i = 0; i < 10; i++) {
            assertResponse(401, "Basic realm", ask("GET /annulus/", login("viewer:wrong" + i)));
        }
        assertResponse(429, "logins from 127.0.0.1 have failed", ask("GET /annulus/", login("viewer:wrong")));
        assertResponse(429, "Retry-after: 60", ask("GET /annulus/", login("admin:secret")));
        assertResponse(200, "annulus_serving", ask("GET /annulus/metrics", login("viewer:secret")));
        assertResponse(200, "yes\n", ask("GET /annulus/health/live", login("viewer:wrong")));
    }

    @Test
    void aFailingRouteAnswers500() throws IOException {
        content.metrics = () -> {
            throw new IllegalStateException("The storage is closed.");
        };
        assertResponse(500, "Internal", ask("GET /annulus/metrics"));
    }

    @Test
    void probesPassDespiteStreamsStalledScrapesAndSlowClients() throws Exception {
        for (int i = 0; i < Routes.MAX_VIEWERS; i++) {
            viewer();
        }
        assertResponse(503, "16 viewers", ask("GET /annulus/live"));
        CountDownLatch stalled = new CountDownLatch(Routes.MAX_GUARDED_REQUESTS);
        CompletableFuture<String> metrics = new CompletableFuture<>();
        content.metrics = () -> {
            stalled.countDown();
            return metrics.join();
        };
        for (int i = 0; i < Routes.MAX_GUARDED_REQUESTS; i++) {
            open(request("GET /annulus/metrics"));
        }
        assertTrue(stalled.await(60, TimeUnit.SECONDS));
        assertResponse(503, "already running", ask("GET /annulus/metrics"));
        for (int i = 0; i < Workers.THREADS; i++) {
            open("GET /annulus/hea");
            open(request("POST /annulus/", "Content-Length: 10"));
        }
        assertResponse(200, "yes\n", ask("GET /annulus/health/live"));
        metrics.complete("");
    }

    @Test
    void anIncompleteRequestTimesOut() throws IOException {
        server.close();
        server = new WebServer(ANY_PORT, content.routes(), Duration.ofMillis(500));
        assertEquals("", rest(open("GET /annulus/hea")));
    }

    @Test
    void aWriteThatNobodyReadsTimesOut() throws IOException {
        Pipe pipe = Pipe.open();
        try (Workers workers = new Workers(Duration.ZERO)) {
            assertThrows(
                    ClosedChannelException.class,
                    () -> workers.limit(
                            () -> Channels.newOutputStream(pipe.sink()).write(new byte[4 << 20])));
            assertTrue(Thread.interrupted());
        } finally {
            pipe.source().close();
        }
    }

    private Socket viewer() throws IOException {
        Socket viewer = open(request("GET /annulus/live"));
        readUntil(viewer, "text/event-stream");
        return viewer;
    }

    private static String login(String credentials) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    private String ask(String methodAndPath, String... headers) throws IOException {
        return rest(open(request(methodAndPath, headers)));
    }

    private Socket open(String text) throws IOException {
        Socket client = Wire.connect(SocketFactory.getDefault(), server);
        clients.add(client);
        return Wire.send(client, text);
    }
}
