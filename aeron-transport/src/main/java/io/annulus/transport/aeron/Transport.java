package io.annulus.transport.aeron;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.seal.Keyring;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The messenger of a node with a UDP port. */
public interface Transport extends Messenger, Network, AutoCloseable {

    /**
     * Binds the port, and runs Aeron on the runtime's network loop. Blocks for a fraction of a second.
     *
     * @param bind the local address and port; the wildcard address is allowed
     * @param keyring empty if the node runs unencrypted
     * @throws IllegalArgumentException if the address may not be bound
     * @throws IOException if the port or Aeron's directory is unavailable
     */
    static Transport start(
            TransportConfig config,
            NodeIdentity identity,
            Endpoint bind,
            Optional<Keyring> keyring,
            NodeRuntime runtime)
            throws IOException {
        return runtime.networkLoop() == runtime.loop()
                ? AeronMessenger.start(config, identity, bind, keyring, runtime.loop(), runtime.time())
                : new ThreadedMessenger(
                        AeronMessenger.open(config, identity, bind, keyring, runtime.time()),
                        runtime.loop(),
                        runtime.networkLoop());
    }

    /** Reports a transport that can no longer send or receive, a limit of the host, and paths that are too narrow. Any thread. */
    List<Problem> problems();

    /** Frees the port. Any thread, but not a message handler. */
    @Override
    void close();
}
