package io.annulus.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.watch.NodeWatch.Question;
import io.annulus.http.AccessPolicy;
import io.annulus.http.LoginLimit;
import io.annulus.http.Page;
import io.annulus.http.StreamAccess;
import io.annulus.monitoring.metrics.Metrics;
import io.annulus.support.limit.FailedLogins;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the requests under {@code /annulus} and applies the access policy. Any thread. Event streams, logins and metrics can occupy only
 * a limited number of a server's threads, so that some remain for health checks.
 */
public final class Routes {

    static final int MAX_VIEWERS = 16;
    static final int MAX_GUARDED_REQUESTS = 32;

    /** The browser then reconnects. This frees the thread of a viewer that has gone unnoticed. */
    private static final int FRAMES_PER_STREAM = 300;

    private static final String ROOT = "/annulus";
    private static final String LIVE = ROOT + "/live";
    private static final String HEALTH = ROOT + "/health";
    private static final String STOPPABLE = HEALTH + "/stoppable";
    private static final Map<String, String> NO_STORE = Map.of("Cache-Control", "no-store");
    private static final Map<String, String> ALLOW = Map.of("Allow", "GET, HEAD, OPTIONS");
    private static final Map<String, String> CHALLENGE =
            Map.of("WWW-Authenticate", "Basic realm=\"Annulus\", charset=\"UTF-8\"");

    /** A browser would answer a Basic challenge with a dialog, behind which the page could not tell a refusal from silence. */
    private static final Map<String, String> STREAM_CHALLENGE = Map.of("WWW-Authenticate", "Page realm=\"Annulus\"");

    /** These tell the page that a 503 is not that of a proxy in front of a dead node. */
    private static final Map<String, String> TOO_MANY_VIEWERS =
            Map.of("Cache-Control", "no-store", "Annulus-Refusal", "viewers");

    private static final Map<String, String> REFUSED =
            Map.of("Cache-Control", "no-store", "Annulus-Refusal", "request");
    private static final Map<String, String> RETRY =
            Map.of("Retry-After", Long.toString(FailedLogins.PAUSE.toSeconds()));
    private static final Map<String, String> PAGE_HEADERS = Map.of(
            "Cache-Control", "no-cache", "Content-Security-Policy", Page.POLICY, "X-Content-Type-Options", "nosniff");
    private static final Reply NOT_FOUND = text(404, NO_STORE, "Not found. The status page is at " + ROOT + "/.");

    /** A response that is decided but not yet sent, so that a slow client holds no permit. */
    private interface Reply {
        void send(Exchange exchange) throws IOException;
    }

    private final Content content;
    private final Supplier<AccessPolicy> policies;
    private final AccessPolicy.Users users;
    private final LoginLimit logins;
    private final Semaphore viewers = new Semaphore(MAX_VIEWERS);
    private final Semaphore guardedRequests = new Semaphore(MAX_GUARDED_REQUESTS);

    public Routes(Content content, Supplier<AccessPolicy> policies, AccessPolicy.Users users) {
        this.content = content;
        this.policies = policies;
        this.users = users;
        logins = new LoginLimit(users, System::nanoTime);
    }

    /** Blocks until the response is written, which takes minutes for an event stream. */
    public void serve(Exchange exchange) throws IOException {
        Reply reply = switch (exchange.method()) {
            case "GET", "HEAD" -> get(exchange.path(), exchange.address(), exchange.authorization());
            case "OPTIONS" -> text(200, ALLOW, "The routes are read-only.");
            default -> text(405, ALLOW, "The routes are read-only. Use GET.");
        };
        reply.send(exchange);
    }

    private Reply get(String path, String address, String authorization) {
        if (!(path + "/").startsWith(ROOT + "/")) {
            return NOT_FOUND;
        }
        if ((path + "/").startsWith(HEALTH + "/")) {
            return health(path);
        }
        if (!guardedRequests.tryAcquire()) {
            return text(503, REFUSED, MAX_GUARDED_REQUESTS + " requests are already running. Retry later.");
        }
        try {
            AccessPolicy policy = policies.get();
            return switch (logins.decide(policy, address, authorization)) {
                case ALLOWED -> admitted(path, new StreamAccess(policy, policies, authorization, users));
                case UNAUTHENTICATED ->
                    text(
                            401,
                            path.equals(LIVE) ? STREAM_CHALLENGE : CHALLENGE,
                            "A valid user name and password are required.");
                case FORBIDDEN -> text(403, NO_STORE, "This user lacks the role set in annulus.http.cfg.");
                case BLOCKED -> text(429, RETRY, FailedLogins.refusal(address));
                case MISCONFIGURED -> text(503, REFUSED, "annulus.http.cfg is invalid. See the node's log.");
            };
        } finally {
            guardedRequests.release();
        }
    }

    private Reply health(String path) {
        if (path.equals(STOPPABLE)) {
            return verdict(content.stopObjections());
        }
        for (Question question : Question.values()) {
            if (pathOf(question).equals(path)) {
                return verdict(content.objections(question));
            }
        }
        String known = Stream.of(Question.values()).map(Routes::pathOf).collect(Collectors.joining(", "));
        return text(404, NO_STORE, "Unknown health check. Available checks: " + known + ", " + STOPPABLE);
    }

    private static Reply verdict(List<String> objections) {
        return objections.isEmpty() ? text(200, NO_STORE, "yes") : text(503, NO_STORE, String.join("\n", objections));
    }

    private static String pathOf(Question question) {
        return HEALTH + "/" + question.name().toLowerCase(Locale.ROOT);
    }

    private Reply admitted(String path, StreamAccess access) {
        return switch (path) {
            // A relative location is also right behind a proxy that adds a prefix or TLS.
            case ROOT -> text(302, Map.of("Location", "annulus/"), "The status page is at " + ROOT + "/.");
            case ROOT + "/metrics" ->
                whole(200, Metrics.CONTENT_TYPE, NO_STORE, content.metrics().getBytes(UTF_8));
            case LIVE -> exchange -> stream(exchange, access);
            default ->
                Page.at(path.substring(ROOT.length() + 1))
                        .map(page -> whole(200, page.type(), PAGE_HEADERS, page.bytes()))
                        .orElse(NOT_FOUND);
        };
    }

    /** A new policy or a revoked login ends the stream, so that the browser reconnects and is checked again. */
    private void stream(Exchange exchange, StreamAccess access) throws IOException {
        if (!viewers.tryAcquire()) {
            text(503, TOO_MANY_VIEWERS, "The page already has the maximum of " + MAX_VIEWERS + " viewers.")
                    .send(exchange);
            return;
        }
        try {
            exchange.respond(200, "text/event-stream; charset=utf-8", NO_STORE, Exchange.UNKNOWN_LENGTH);
            for (int i = 0; i < FRAMES_PER_STREAM && wantsBody(exchange); i++) {
                Optional<String> frame = content.nextFrame();
                if (frame.isEmpty() || !access.allowsFrame()) {
                    return;
                }
                exchange.write(("data: " + frame.get() + "\n\n").getBytes(UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            viewers.release();
        }
    }

    private static Reply text(int status, Map<String, String> headers, String text) {
        return whole(status, "text/plain; charset=utf-8", headers, (text + "\n").getBytes(UTF_8));
    }

    private static Reply whole(int status, String type, Map<String, String> headers, byte[] body) {
        return exchange -> {
            exchange.respond(status, type, headers, body.length);
            if (wantsBody(exchange)) {
                exchange.write(body);
            }
        };
    }

    private static boolean wantsBody(Exchange exchange) {
        return !exchange.method().equals("HEAD");
    }
}
