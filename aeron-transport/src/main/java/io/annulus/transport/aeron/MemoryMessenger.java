package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.net.PeerTraffic;
import io.annulus.spi.message.Message;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.codec.MessageSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The messenger of a node in memory. It delivers the node's messages to itself, within the limits of {@link AeronMessenger}, and reaches no peer. */
public final class MemoryMessenger extends AbstractMessenger {

    private final EventLoop loop;

    public MemoryMessenger(TransportConfig config, NodeIdentity identity, NodeRuntime runtime) {
        super(config, identity, runtime.time());
        loop = runtime.loop();
    }

    @Override
    public boolean send(Endpoint to, Message message) {
        if (!to.equals(local())) {
            return isAccepted(Optional.of(TransportCounter.REFUSED_CLOSED));
        }
        return isAccepted(
                MessageSize.estimate(message) > config.lengths().messageBytes()
                        ? Optional.of(TransportCounter.REFUSED_TOO_LARGE)
                        : sendToSelf(message, loop));
    }

    @Override
    public Map<String, Long> counters() {
        return stats.snapshot();
    }

    @Override
    public List<PeerTraffic> peers() {
        return List.of();
    }
}
