package io.annulus.exam.osgi;

import io.annulus.exam.Peer;
import io.annulus.exam.Peers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/**
 * In the test's Karaf, starts the peers whose folders the options have prepared, and ends them with this bundle. The service appears once they serve: a ring can
 * form before that, and a starting peer drops requests.
 */
@Component(
        immediate = true,
        service = {})
public final class PeersComponent implements Peers {

    /** After this time the service appears anyway, and a call to a peer waits for it or says why it failed. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(100);

    private final List<PeerProcess> peers = new ArrayList<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "annulus-exam-peers"));
    private LocalNode node;
    private ServiceRegistration<Peers> service;

    @Activate
    void start(BundleContext context) {
        if (PeerProcess.isThisProcess()) {
            return;
        }
        node = new LocalNode(context);
        Path folders = Path.of(System.getProperty("karaf.base"), "peers");
        try {
            for (int number = 1; Files.exists(folders.resolve("peer" + number)); number++) {
                PeerProcess peer = new PeerProcess(folders.resolve("peer" + number));
                peer.start();
                peers.add(peer);
            }
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
        offerOnceStarted(context, System.nanoTime());
    }

    private synchronized void offerOnceStarted(BundleContext context, long begunNanos) {
        if (timer.isShutdown()) {
            return;
        }
        if (peers.stream().anyMatch(PeerProcess::isStarting) && System.nanoTime() - begunNanos < START_NANOS) {
            timer.schedule(() -> offerOnceStarted(context, begunNanos), Await.POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            service = context.registerService(Peers.class, this, null);
            timer.shutdown();
        }
    }

    @Override
    public Peer peer(int number) {
        if (number < 1 || number > peers.size()) {
            throw new IllegalArgumentException("Peer " + number + " does not exist. Use 1 to " + peers.size() + ".");
        }
        return peers.get(number - 1);
    }

    @Override
    public Peer running(String keyspace, String singleton) {
        return new SingletonSearch(node, keyspace, singleton).among(peers);
    }

    @Override
    public String runHere(String command) {
        return new Console(node.await(SessionFactory.class, "(objectClass=*)")).run(command);
    }

    @Deactivate
    synchronized void stop() {
        timer.shutdownNow();
        if (service != null) {
            service.unregister();
        }
        peers.forEach(PeerProcess::kill);
    }
}
