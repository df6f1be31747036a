package io.annulus.exam.osgi;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** In a peer, answers the requests of its {@link PeerProcess} on a thread of its own. Keys and values are hexadecimal. */
@Component(immediate = true)
public final class PeerComponent {

    private static final HexFormat HEX = HexFormat.of();

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "annulus-exam-peer"));

    @Activate
    void start(BundleContext context) {
        if (!PeerProcess.isThisProcess()) {
            return;
        }
        Path base = Path.of(System.getProperty("karaf.base"));
        LocalNode node = new LocalNode(context);
        timer.scheduleWithFixedDelay(
                () -> Mailbox.requests(base)
                        .take()
                        .ifPresent(request -> Mailbox.answers(base).put(answer(node, request))),
                0,
                Await.POLL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private static String answer(LocalNode node, String request) {
        String[] parts = request.split("\n", 2);
        try {
            return "ok\n" + call(node, parts[0], parts[1]);
        } catch (CompletionException e) {
            return "error\n" + e.getCause().getMessage();
        } catch (RuntimeException e) {
            return "error\n" + e.getMessage();
        }
    }

    private static String call(LocalNode node, String verb, String rest) {
        String[] arguments = rest.split("\n", -1);
        switch (verb) {
            case "run":
                return new Console(node.await(SessionFactory.class, "(objectClass=*)")).run(rest);
            case "get":
                return get(node.keyspace(arguments[0]), HEX.parseHex(arguments[1]));
            case "put":
                node.keyspace(arguments[0])
                        .put(HEX.parseHex(arguments[1]), HEX.parseHex(arguments[2]))
                        .toCompletableFuture()
                        .join();
                return "";
            case "serve":
                node.awaitServing();
                return "";
            default:
                throw new IllegalArgumentException("'" + verb + "' is not a request.");
        }
    }

    /** One line for each sibling. */
    private static String get(Keyspace keyspace, byte[] key) {
        return keyspace.get(key).toCompletableFuture().join() instanceof ReadResult.Found found
                ? found.siblings().stream()
                        .map(sibling -> HEX.formatHex(sibling.value()) + "\n")
                        .collect(Collectors.joining())
                : "";
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
    }
}
