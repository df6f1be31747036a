package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.region.MessageFormat;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.MessageHandler;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import io.annulus.transport.codec.MessageSize;
import io.annulus.transport.codec.SbeFormat;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What a messenger does without a network: it keeps the handlers, and delivers the node's messages to itself. Those skip the wire, and wait for a
 * later turn of the loop like all others. Their queue belongs to the loop.
 */
abstract sealed class AbstractMessenger implements Messenger, Network
        permits AeronMessenger, MemoryMessenger, ThreadedMessenger {

    final TransportConfig config;
    final TimeSource time;
    final TransportStats stats;
    final FaultLog faults;
    final Handlers handlers;

    private final Endpoint local;
    private final ArrayDeque<Message> toSelf = new ArrayDeque<>();
    private long toSelfBytes;
    private Sender self;

    AbstractMessenger(TransportConfig config, NodeIdentity identity, TimeSource time) {
        this.config = Objects.requireNonNull(config, "config");
        local = Objects.requireNonNull(identity, "identity").endpoint();
        this.time = Objects.requireNonNull(time, "time");
        stats = new TransportStats();
        faults = new FaultLog(time);
        handlers = new Handlers(stats, faults);
        self = new Sender(identity.node(), identity.storeId(), local);
    }

    /** Shares the handlers and counters of another messenger. */
    AbstractMessenger(AbstractMessenger other) {
        config = other.config;
        local = other.local;
        time = other.time;
        stats = other.stats;
        faults = other.faults;
        handlers = other.handlers;
        self = other.self;
    }

    @Override
    public Endpoint local() {
        return local;
    }

    @Override
    public String clusterName() {
        return config.clusterName();
    }

    @Override
    public void changeStoreId(long storeId) {
        self = new Sender(self.node(), storeId, local);
    }

    @Override
    public MessageFormat newFormat() {
        return new SbeFormat();
    }

    @Override
    public Cancellable listen(Set<Verb> verbs, MessageHandler handler) {
        return handlers.listen(verbs, handler);
    }

    @Override
    public int peerQueueBytes() {
        return config.peerQueueBytes();
    }

    /** Counts a refusal, and returns whether there was none. */
    final boolean isAccepted(Optional<TransportCounter> refusal) {
        if (refusal.isPresent()) {
            stats.count(refusal.get());
        }
        return refusal.isEmpty();
    }

    /** Has a later task deliver a message, or returns why it does not. */
    final Optional<TransportCounter> sendToSelf(Message message, EventLoop loop) {
        if (!offerToSelf(message)) {
            return Optional.of(TransportCounter.REFUSED_QUEUE_FULL);
        }
        loop.execute(() -> deliverToSelf(1));
        return Optional.empty();
    }

    /** False if the queue is full. */
    final boolean offerToSelf(Message message) {
        long size = MessageSize.estimate(message);
        if (toSelf.size() >= config.peerQueueMessages() || size > config.peerQueueBytes() - toSelfBytes) {
            return false;
        }
        toSelfBytes += size;
        return toSelf.add(message);
    }

    /** Delivers what waits now; what handlers send meanwhile waits for the next turn. */
    final int deliverToSelf(int most) {
        int count = Math.min(toSelf.size(), most);
        for (int i = 0; i < count; i++) {
            Message message = toSelf.remove();
            toSelfBytes -= MessageSize.estimate(message);
            handlers.deliver(self, message, TransportCounter.SELF_DELIVERED);
        }
        return count;
    }
}
