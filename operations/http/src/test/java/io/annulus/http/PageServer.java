package io.annulus.http;

import io.annulus.api.watch.NodeWatch.Question;
import io.annulus.http.server.Content;
import io.annulus.http.server.Routes;
import io.annulus.http.server.WebServer;
import io.annulus.http.server.WebSettings;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The real routes and server, which repeat a frame that the test sets. */
final class PageServer implements Content, AutoCloseable {

    /** Set by the test and read by the server's threads, as are the next three. Empty for a node that is frozen. */
    volatile Optional<String> frame = Optional.empty();

    volatile AccessPolicy policy = new AccessPolicy.Open();
    volatile long pauseMillis = 100;
    volatile String password = "secret";

    final Semaphore framesSent = new Semaphore(0);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final WebServer server;

    PageServer() throws IOException {
        AccessPolicy.Users users =
                (realm, user, given) -> Optional.of(Set.of(user)).filter(any -> given.equals(password));
        server = new WebServer(
                new WebSettings(Map.of("org.osgi.service.http.port", "0"), key -> null),
                new Routes(this, () -> policy, users));
    }

    URI page() {
        return URI.create(server.urls().get(0)).resolve("/annulus/");
    }

    @Override
    public Optional<String> nextFrame() throws InterruptedException {
        while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS)) {
            Optional<String> current = frame;
            if (current.isPresent()) {
                framesSent.release();
                return current;
            }
        }
        return Optional.empty();
    }

    @Override
    public List<String> objections(Question question) {
        return List.of();
    }

    @Override
    public List<String> stopObjections() {
        return List.of();
    }

    @Override
    public String metrics() {
        return "";
    }

    @Override
    public void close() {
        closed.countDown();
        server.close();
    }
}
