package io.annulus.exam.osgi;

import io.annulus.api.AnnulusException;
import io.annulus.api.LeaseHolder;
import io.annulus.api.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;

/** One search for the peer that runs a singleton; see {@code Peers.running}. One thread. */
final class SingletonSearch {

    private final LocalNode node;
    private final String keyspace;
    private final String singleton;
    private final List<Bundle> stopped = new ArrayList<>();
    private String lastSeen = "";

    SingletonSearch(LocalNode node, String keyspace, String singleton) {
        this.node = node;
        this.keyspace = keyspace;
        this.singleton = singleton;
    }

    PeerProcess among(List<PeerProcess> peers) {
        try {
            return Await.within(LocalNode.LIMIT, () -> holder().flatMap(holder -> peerOrHandOver(peers, holder)))
                    .orElseThrow(() -> new IllegalStateException("No peer runs the singleton '" + singleton
                            + "' of the keyspace '" + keyspace + "' after " + LocalNode.LIMIT.toSeconds() + " s. "
                            + lastSeen + " Peers run only the bundles of withProjectBundle() or withApplication()."));
        } finally {
            stopped.forEach(SingletonSearch::start);
        }
    }

    private Optional<String> holder() {
        try {
            Optional<String> holder = node.keyspace(keyspace)
                    .leases()
                    .holder(singleton)
                    .toCompletableFuture()
                    .join()
                    .map(LeaseHolder::holder);
            lastSeen = "The lease is held by " + holder.orElse("nobody") + ".";
            return holder;
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof AnnulusException)) {
                throw e;
            }
            lastSeen = "The lease cannot be read: " + e.getCause().getMessage();
            return Optional.empty();
        }
    }

    private Optional<PeerProcess> peerOrHandOver(List<PeerProcess> peers, String holder) {
        if (node.status().filter(own -> own.self().node().name().equals(holder)).isPresent()) {
            String filter = "(" + Singleton.NAME + "=" + singleton + ")";
            node.references(Singleton.class.getName(), filter).stream()
                    .map(ServiceReference::getBundle)
                    .toList()
                    .forEach(this::stop);
        }
        return peers.stream()
                .filter(peer -> peer.name().equals(holder) && peer.isAlive())
                .findAny();
    }

    private void stop(Bundle bundle) {
        try {
            stopped.add(bundle);
            bundle.stop();
        } catch (BundleException e) {
            throw new IllegalStateException("Cannot stop " + bundle + " to move its singleton to a peer.", e);
        }
    }

    private static void start(Bundle bundle) {
        try {
            bundle.start();
        } catch (BundleException e) {
            throw new IllegalStateException("Cannot start " + bundle + " again after moving its singleton.", e);
        }
    }
}
