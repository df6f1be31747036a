package io.annulus.resp;

import io.annulus.api.Annulus;
import io.annulus.api.DrainStatus;
import io.annulus.api.admin.Problem;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.health.Monitored;
import io.annulus.spi.resp.PortMetrics;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port on which Redis clients use the keyspaces of a node. In Karaf, the feature {@code annulus-resp} runs it. A program that embeds a
 * node starts it after the node, and closes it first. The node reports the port's problems and metrics with its own. Thread-safe.
 */
public final class RespServer implements AutoCloseable {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(RespServer.class));
    private static final int CLOSE_SECONDS = 10;

    private final Annulus annulus;
    private final Shared shared;
    private final Listener listener;
    private final List<Cancellable> reports;

    /** Whether the listener has ended because it was closed. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private RespServer(Annulus annulus, RespConfig config) throws IOException {
        this.annulus = annulus;
        shared = Shared.of(annulus, config);
        listener = new Listener(shared, () -> annulus.drainStatus().phase() != DrainStatus.Phase.NONE);
        reports = annulus instanceof Monitored node
                ? List.of(node.board().add(this::problems), node.board().addMetrics(this::metrics))
                : List.of();
    }

    /**
     * Starts to listen. It runs scripts if the context class loader, or its own, has {@code annulus-lua}.
     *
     * @param settings keys of {@code annulus.resp.cfg}; with the default {@code port} of 0, the system chooses a free port
     * @throws IllegalArgumentException if a setting is invalid, or the host is not a loopback address and TLS or users are missing
     * @throws UncheckedIOException if the address cannot be bound
     */
    public static RespServer start(Annulus annulus, Map<String, String> settings) {
        RespConfig config = RespConfig.of(settings);
        try {
            RespServer server = new RespServer(Objects.requireNonNull(annulus, "annulus"), config);
            Thread thread = new Thread(ClassLoaders.releasedAfter(server::run), "kv-resp");
            thread.setDaemon(true);
            thread.start();
            LOG.info(
                    "Listening for up to {} Redis clients on {}:{}.",
                    config.maxConnections(),
                    config.address().getHostString(),
                    server.port());
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot listen for Redis clients on " + config.address().getHostString() + ":"
                            + config.address().getPort() + ": " + e.getMessage()
                            + ". Make that address available, or change host or port in annulus.resp.",
                    e);
        }
    }

    private void run() {
        try {
            listener.run();
            ended.complete(true);
        } catch (IOException | RuntimeException e) {
            LOG.error("The Redis port has failed.", e);
        } finally {
            shared.scripts().close();
            ended.complete(false);
        }
    }

    /** The TCP port. */
    public int port() {
        return listener.port();
    }

    /** Counters and gauges, by names such as {@code resp.connections}. */
    public Map<String, Long> metrics() {
        Map<String, Long> all = shared.statistics().with(shared.budget());
        all.put(
                PortMetrics.MEMORY_LIMIT,
                shared.config().maxBufferBytes() + shared.scripts().mostBytes());
        all.put(PortMetrics.ACCEPTING, listener.isAccepting() && !ended.isDone() ? 1L : 0L);
        shared.statistics().refusedCommands.all().forEach((name, count) -> all.put(PortMetrics.REFUSED + name, count));
        return all;
    }

    /** What an operator must fix, with the kind {@code resp}. It never blocks. */
    public List<Problem> problems() {
        List<String> messages = new ArrayList<>();
        if (!ended.getNow(true)) {
            messages.add("The Redis port has failed. See the log, and restart the node.");
        }
        listener.recentOverload().ifPresent(messages::add);
        if (annulus.drainStatus().phase() == DrainStatus.Phase.NONE) {
            shared.config().databases().stream()
                    .filter(name -> annulus.keyspace(name).isEmpty())
                    .map(Databases::missing)
                    .forEach(messages::add);
        }
        return messages.stream()
                .map(message -> Problem.degraded("resp", message))
                .toList();
    }

    /** Takes no further commands, answers those that it has taken for up to 5 s, and closes all connections. Idempotent. */
    @Override
    public void close() {
        reports.forEach(Cancellable::cancel);
        listener.stop();
        ended.completeOnTimeout(false, CLOSE_SECONDS, TimeUnit.SECONDS).join();
    }
}
