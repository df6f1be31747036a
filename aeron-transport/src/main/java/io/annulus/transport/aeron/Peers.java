package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import io.annulus.support.config.keys.TransportKeys;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.frame.ByteBudget;
import io.annulus.transport.frame.OutgoingQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The peers that messages of one class were sent to lately. Loop only. */
final class Peers {

    /** With more peers, all get sparse streams unless they are busy. */
    static final int STEADY_PEERS = 16;

    /** Beyond this, even busy peers keep their sparse streams. */
    private static final int MAX_STEADY_PEERS = 128;

    /** A turn stops sending bulk traffic after this many bytes for all peers together, so that requests get the next turn soon. */
    private static final long BULK_TURN_BYTES = 64 << 10;

    private final Map<Endpoint, Peer> byEndpoint = new HashMap<>();
    private final List<Peer> peers = new ArrayList<>();

    /** The newest sparse stream from each address, which messages to that address acknowledge. */
    private final Map<Endpoint, Inflow> opposites = new HashMap<>();

    /** The peers that may have work, each at most once. The first one has waited longest. */
    private final Deque<Peer> scheduled = new ArrayDeque<>();

    private final TrafficClass traffic;
    private final Peer.Shared shared;
    private final TransportConfig config;
    private final ByteBudget budget;

    Peers(TrafficClass traffic, Peer.Shared shared) {
        this.traffic = traffic;
        this.shared = shared;
        this.config = shared.config();
        this.budget = new ByteBudget(traffic.queueBytes(config.totalBytes()));
    }

    /** The peer at an address, which the next turn will poll; empty when there are too many. */
    Optional<Peer> at(Endpoint endpoint, long nowNanos) {
        Peer peer = byEndpoint.get(endpoint);
        if (peer == null && peers.size() < TransportKeys.MAX_PEERS) {
            OutgoingQueue queue =
                    new OutgoingQueue(config.peerQueueMessages(), traffic.queueBytes(config.peerQueueBytes()), budget);
            peer = new Peer(endpoint, traffic, shared, queue, nowNanos);
            peer.opposite = opposites.get(endpoint);
            byEndpoint.put(endpoint, peer);
            peers.add(peer);
            if (areMany()) {
                peer.makeSparse(nowNanos);
            }
        }
        if (peer != null) {
            schedule(peer);
        }
        return Optional.ofNullable(peer);
    }

    /** Gossip shows a large ring before its first requests do. Those then need not wait while the loop fills megabytes of terms. */
    private boolean areMany() {
        return peers.size() > STEADY_PEERS
                || traffic != TrafficClass.CONTROL
                        && shared.aeron().sockets().flows().sendsSparse(TrafficClass.CONTROL);
    }

    private long steadyPeers() {
        return peers.stream().filter(peer -> !peer.isSparse()).count();
    }

    void setOpposite(Endpoint endpoint, Inflow inflow) {
        opposites.put(endpoint, inflow);
        Peer peer = byEndpoint.get(endpoint);
        if (peer != null) {
            peer.opposite = inflow;
        }
    }

    void forgetOpposite(Inflow inflow) {
        opposites.values().remove(inflow);
    }

    private void schedule(Peer peer) {
        if (!peer.isScheduled) {
            peer.isScheduled = true;
            scheduled.add(peer);
        }
    }

    /** Sends queued messages, and visits only peers with work. Returns the number of peers that sent something. */
    int poll(long nowNanos, Predicate<Endpoint> isFar) {
        long bytesLeft = traffic == TrafficClass.BULK ? BULK_TURN_BYTES : Long.MAX_VALUE;
        int work = 0;
        for (int i = scheduled.size(); i > 0 && bytesLeft > 0; i--) {
            // Rotated first, so that a peer whose poll throws stays scheduled and does not block the others.
            Peer peer = scheduled.remove();
            scheduled.add(peer);
            if (peer.hasOutgrownSparse(nowNanos)) {
                peer.outgrow(steadyPeers() < MAX_STEADY_PEERS, nowNanos);
            }
            long bytes = peer.poll(nowNanos, isFar);
            bytesLeft -= bytes;
            work += bytes > 0 ? 1 : 0;
            if (!peer.hasWork()) {
                scheduled.removeLast();
                peer.isScheduled = false;
            }
        }
        return work;
    }

    /** Lets go of peers that nothing was sent to for long, and of the long terms of those that are no longer busy. Once a second. */
    void tidy(long nowNanos) {
        boolean areMany = areMany();
        long idleNanos = TimeUnit.MILLISECONDS.toNanos(config.idleMillis());
        for (int i = peers.size() - 1; i >= 0; i--) {
            Peer peer = peers.get(i);
            if (peer.isIdle(nowNanos, idleNanos)) {
                peers.remove(i);
                byEndpoint.remove(peer.endpoint());
                peer.close();
            } else if (peer.endSecond(nowNanos) && areMany) {
                peer.makeSparse(nowNanos);
            }
        }
    }

    Set<Endpoint> endpoints() {
        return byEndpoint.keySet();
    }

    Peer.Sent sentTo(Endpoint endpoint) {
        Peer peer = byEndpoint.get(endpoint);
        return peer == null ? Peer.Sent.NOTHING : peer.sent();
    }

    void countRefused(Endpoint endpoint, int messages) {
        Optional.ofNullable(byEndpoint.get(endpoint)).ifPresent(peer -> peer.countRefused(messages));
    }

    Peer.Backlog backlogOf(Endpoint endpoint, long nowNanos) {
        Peer peer = byEndpoint.get(endpoint);
        return peer == null ? Peer.Backlog.NONE : peer.backlog(nowNanos);
    }

    int size() {
        return peers.size();
    }

    void close() {
        peers.forEach(Peer::close);
        peers.clear();
        scheduled.clear();
        byEndpoint.clear();
    }
}
