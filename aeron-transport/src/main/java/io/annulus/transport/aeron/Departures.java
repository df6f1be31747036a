package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.message.Message;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Passes the messages of one traffic class from the event loop to the network thread, in batches and in order, within each peer's {@link Credit}. */
final class Departures {

    /** With more credits, the unused ones are dropped. */
    private static final int FEW_CREDITS = 64;

    /** The send queues. Called by the network thread. */
    interface Queues {

        /** Sends, queues or drops a message that the event loop accepted at the given time. */
        void transmit(Endpoint to, Message message, long bytes, long acceptedNanos);

        /** Counts messages that the event loop has refused. */
        void refused(TrafficClass traffic, Endpoint peer, int messages);

        Peer.Backlog backlog(TrafficClass traffic, Endpoint peer, long nowNanos);
    }

    private record Departure(Endpoint to, Message message, long bytes, long acceptedNanos, Credit credit) {}

    private final TrafficClass traffic;
    private final TransportConfig config;
    private final Executor network;
    private final Queues queues;

    /** Limits what is on its way to the network thread. Queued messages do not count, so peers that are down take no room from the others. */
    private final Credit inTransit;

    // Owned by the event loop.
    private final Map<Endpoint, Credit> credits = new HashMap<>();
    private int mostCredits = FEW_CREDITS;
    private List<Departure> batch = new ArrayList<>();
    private final Map<Endpoint, Integer> refused = new HashMap<>();

    /** The credits that have changed or may still change. Owned by the network thread. */
    private final Map<Endpoint, Credit> unsettled = new HashMap<>();

    Departures(TrafficClass traffic, TransportConfig config, Executor network, Queues queues) {
        this.traffic = traffic;
        this.config = config;
        this.network = network;
        this.queues = queues;
        this.inTransit = new Credit(traffic.queueBytes(config.totalBytes()), Long.MAX_VALUE);
    }

    /** Accepts a message for the next {@link #flush}, or returns why it is not sent. Event loop. */
    Optional<TransportCounter> offer(Endpoint to, Message message, long bytes, long nowNanos) {
        Credit credit = creditOf(to);
        Optional<TransportCounter> refusal = credit.refusal(bytes);
        if (refusal.isEmpty()) {
            refusal = inTransit.refusal(bytes);
        }
        if (refusal.isEmpty()) {
            credit.spend(bytes);
            inTransit.spend(bytes);
            batch.add(new Departure(to, message, bytes, nowNanos, credit));
        } else if (refusal.get() == TransportCounter.REFUSED_QUEUE_FULL) {
            refused.merge(to, 1, Integer::sum);
        }
        return refusal;
    }

    private Credit creditOf(Endpoint peer) {
        Credit credit = credits.get(peer);
        if (credit == null) {
            if (credits.size() >= mostCredits) {
                credits.values().removeIf(Credit::isUnused);
                mostCredits = FEW_CREDITS + 2 * credits.size();
            }
            credit = new Credit(traffic.queueBytes(config.peerQueueBytes()), config.peerQueueMessages());
            credits.put(peer, credit);
        }
        return credit;
    }

    /** Event loop. */
    void flush() {
        if (!batch.isEmpty()) {
            List<Departure> departures = batch;
            batch = new ArrayList<>();
            network.execute(() -> transmit(departures));
        }
        if (!refused.isEmpty()) {
            refused.forEach((peer, messages) -> network.execute(() -> queues.refused(traffic, peer, messages)));
            refused.clear();
        }
    }

    /** Counts all messages first, so that a failure cannot take room away for good. Network thread. */
    private void transmit(List<Departure> departures) {
        for (Departure each : departures) {
            each.credit().taken(each.bytes());
            inTransit.taken(each.bytes());
            unsettled.put(each.to(), each.credit());
        }
        inTransit.settle(Peer.Backlog.NONE);
        for (Departure each : departures) {
            queues.transmit(each.to(), each.message(), each.bytes(), each.acceptedNanos());
        }
    }

    /** Tells the event loop what has left the queues. Network thread. */
    void settle(long nowNanos) {
        unsettled.entrySet().removeIf(entry -> {
            Peer.Backlog backlog = queues.backlog(traffic, entry.getKey(), nowNanos);
            entry.getValue().settle(backlog);
            return backlog.equals(Peer.Backlog.NONE);
        });
    }
}
