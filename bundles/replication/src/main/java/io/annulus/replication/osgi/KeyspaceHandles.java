package io.annulus.replication.osgi;

import io.annulus.api.Client;
import io.annulus.api.Keyspace;
import io.annulus.replication.Replication;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.config.Texts;
import io.annulus.support.loop.LoopCall;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each bundle a handle of its own, so that a greedy one does not keep others from the store, and the operations of a stopped one
 * end with it. Framework threads.
 */
final class KeyspaceHandles implements Whiteboard.Handles {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(KeyspaceHandles.class));
    private static final long CLOSE_SECONDS = 2;

    private final Replication replication;
    private final EventLoop loop;
    private final Keyspace keyspace;

    KeyspaceHandles(Replication replication, EventLoop loop, Keyspace keyspace) {
        this.replication = replication;
        this.loop = loop;
        this.keyspace = keyspace;
    }

    /** None for a bundle that was written for another mode: it would misread what it finds. */
    @Override
    public Optional<Keyspace> open(Bundle bundle) {
        String mode = keyspace.settings().mode().text();
        Optional<BundledKeyspace> other = BundledKeyspace.of(bundle).stream()
                .filter(brought -> brought.name().equals(keyspace.settings().name()))
                .filter(brought -> !Texts.fold(brought.mode()).equals(Texts.fold(mode)))
                .findFirst();
        if (other.isPresent()) {
            LOG.error(
                    "{} cannot use keyspace '{}': the bundle declares mode {}, but {} configures mode {}."
                            + " A keyspace's mode cannot change, so rename one of the two keyspaces.",
                    KeyspaceSource.of(bundle),
                    other.get().name(),
                    other.get().mode(),
                    replication.annulus().keyspaceSources().get(other.get().name()),
                    mode);
            return Optional.empty();
        }
        Client client = new Client(bundle.getSymbolicName(), bundle.getVersion().toString(), bundle.getBundleId());
        return Optional.of(replication.newHandle(keyspace, client));
    }

    @Override
    public void close(Bundle bundle, Keyspace handle) {
        LoopCall.awaitBriefly(
                loop, replication.closeHandle(handle), CLOSE_SECONDS, "Finishing the operations of bundle " + bundle);
    }
}
