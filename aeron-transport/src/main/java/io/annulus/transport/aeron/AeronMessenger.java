package io.annulus.transport.aeron;

import io.aeron.exceptions.RegistrationException;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.net.PeerTraffic;
import io.annulus.internal.file.ProcessLimits;
import io.annulus.spi.loop.BlockingPollable;
import io.annulus.spi.message.Message;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Stage;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import io.annulus.transport.codec.MessageSize;
import io.annulus.transport.frame.FrameWriter;
import io.annulus.transport.seal.Keyring;
import io.annulus.transport.seal.Sealing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;

/**
 * The messenger over Aeron UDP. {@link #send} belongs to the loop that it runs on, which also drives Aeron and delivers what arrives;
 * listening is for any thread. Lives from {@link #start} to {@link #close}, both on any thread but not inside a handler.
 */
public final class AeronMessenger extends AbstractMessenger implements Transport {

    private static final Problem STOPPED = new Problem(
            Problem.TRANSPORT,
            Problem.Impact.NEEDS_RESTART,
            "The transport has stopped, so this node cannot send or receive. The log has the cause. Restart the node.");

    private static final int SELF_BATCH = 256;
    private static final int SCRATCH_BYTES = 4 << 10;
    private static final int KEPT_SCRATCH_BYTES = 1 << 20;
    private static final long CLOSE_SECONDS = 5;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FrameWriter writer;
    private final Optional<SealedChannels> sealed;
    private final EmbeddedAeron aeron;
    private final PeerCapacity capacity;
    private final HostLimit limit;

    /** By the number of their class: control first. */
    private final List<Lane> lanes;

    /** Held by the loop while it polls or sends and by the thread that closes; the loop never waits for it. */
    private final ReentrantLock turn = new ReentrantLock();

    /** Set by the thread that starts the messenger, and cancelled by the loop or the thread that closes it. */
    private volatile Cancellable polling = () -> {};

    /** Set once, before the loop polls. */
    private Inbox inbox;

    private ExpandableArrayBuffer outgoing = new ExpandableArrayBuffer(SCRATCH_BYTES);
    /** Written by the loop each second, read by whoever shows it: the driver's own memory is gone once it is closed. */
    private volatile Map<String, Long> driverCounts = Map.of();

    /** Written by the thread that closes, read by the loop and by health checks. */
    private volatile boolean closed;

    /** Written by the loop, read by health checks. */
    private volatile boolean failed;

    /** How long the loop may sleep after the last poll. A later send resets it to 0. Loop only. */
    private long sleepNanos;

    private long tickNanos;

    private AeronMessenger(
            TransportConfig config, NodeIdentity identity, Endpoint bind, Optional<Keyring> keyring, TimeSource time)
            throws IOException {
        super(config, identity, time);
        capacity = new PeerCapacity(config.expectedPeers(), ProcessLimits.openFiles());
        limit = new HostLimit(time);
        writer = new FrameWriter(config.clusterName(), identity);
        tickNanos = time.nanos();
        sealed = keyring.map(keys ->
                new SealedChannels(new Sealing(keys, config.clusterName(), identity, time), time, stats, faults));
        aeron = new EmbeddedAeron(config, identity, bind, time, sealed, stats, this::onAeronError);
        lanes = lanes(new Peer.Shared(config, aeron, writer, time, stats, faults));
    }

    private List<Lane> lanes(Peer.Shared shared) throws IOException {
        try {
            return Arrays.stream(TrafficClass.values())
                    .map(traffic -> new Lane(traffic, shared))
                    .toList();
        } catch (RegistrationException e) {
            aeron.close();
            throw LocalAddress.cannotBind(aeron.bound(), e);
        } catch (RuntimeException e) {
            aeron.close();
            throw e;
        }
    }

    /**
     * Binds the node's port and joins the loop. Blocks for a fraction of a second.
     *
     * @param identity where to receive, and what to say of oneself
     * @param keyring what messages are sealed with; empty for a cluster without a key, whose nodes trust whoever reaches them
     * @throws IllegalArgumentException when the address may not be bound
     * @throws IOException when the port or the directory for Aeron cannot be had
     */
    public static AeronMessenger start(
            TransportConfig config, NodeIdentity identity, Optional<Keyring> keyring, EventLoop loop, TimeSource time)
            throws IOException {
        return start(config, identity, identity.endpoint(), keyring, loop, time);
    }

    /**
     * Starts a messenger that listens on another address than it advertises.
     *
     * @param bind the local address and port; the wildcard address is allowed
     * @throws IllegalArgumentException when the address may not be bound
     * @throws IOException when the port or the directory for Aeron cannot be had
     */
    public static AeronMessenger start(
            TransportConfig config,
            NodeIdentity identity,
            Endpoint bind,
            Optional<Keyring> keyring,
            EventLoop loop,
            TimeSource time)
            throws IOException {
        AeronMessenger messenger = open(config, identity, bind, keyring, time);
        messenger.runOn(loop, messenger.handlers);
        return messenger;
    }

    /** Binds the port. {@link #runOn} must follow. */
    static AeronMessenger open(
            TransportConfig config, NodeIdentity identity, Endpoint bind, Optional<Keyring> keyring, TimeSource time)
            throws IOException {
        return Uninterrupted.call("kv-aeron-start", () -> new AeronMessenger(config, identity, bind, keyring, time));
    }

    void runOn(EventLoop loop, Inbox arrivals) {
        inbox = arrivals;
        polling = loop.addPollable(new Poller());
    }

    /** Any thread. */
    boolean isStopped() {
        return closed || failed;
    }

    /** For a sender on another thread than the loop. */
    Departures.Queues queues() {
        return new Departures.Queues() {
            @Override
            public void transmit(Endpoint to, Message message, long bytes, long acceptedNanos) {
                long now = time.nanos();
                try {
                    isAccepted(
                            now - expiryOf(message, acceptedNanos) > 0
                                    ? Optional.of(TransportCounter.DROPPED_UNREACHABLE)
                                    : trySend(to, message, bytes, acceptedNanos, now));
                } catch (RuntimeException e) {
                    onAeronError(e);
                }
            }

            @Override
            public void refused(TrafficClass traffic, Endpoint peer, int messages) {
                if (turn.tryLock()) {
                    try {
                        lanes.get(traffic.ordinal()).countRefused(peer, messages);
                    } finally {
                        turn.unlock();
                    }
                }
            }

            @Override
            public Peer.Backlog backlog(TrafficClass traffic, Endpoint peer, long nowNanos) {
                return lanes.get(traffic.ordinal()).peers.backlogOf(peer, nowNanos);
            }
        };
    }

    @Override
    public void changeStoreId(long storeId) {
        writer.changeStoreId(storeId);
        super.changeStoreId(storeId);
    }

    @Override
    public int datagramBytes() {
        return config.lengths().datagramBytes();
    }

    @Override
    public Map<String, String> sharedSettings() {
        return Map.of(
                "annulus.transport/max.message.bytes",
                Integer.toString(config.lengths().messageBytes()));
    }

    @Override
    public Map<String, Long> reportedFigures() {
        return Map.of(
                "transport.sent.bytes",
                peers().stream().mapToLong(PeerTraffic::sentBytes).sum(),
                "transport.waiting.bytes",
                peers().stream().mapToLong(PeerTraffic::waitingBytes).sum(),
                "transport.window.bytes",
                lanes.stream().mapToLong(Lane::windowBytes).sum(),
                "transport.socket.buffer.bytes",
                (long) aeron.socketBufferBytes());
    }

    @Override
    public List<String> shortagesFor(int members) {
        return capacity.shortagesFor(members);
    }

    @Override
    public List<Problem> problems() {
        return isStopped()
                ? List.of(STOPPED)
                : Stream.concat(limit.problem().stream(), aeron.sockets().mtus().problems().stream())
                        .toList();
    }

    @Override
    public Map<Endpoint, Integer> pathMtus() {
        return aeron.sockets().mtus().snapshot();
    }

    /** What was sent, received and dropped. */
    public TransportStats stats() {
        return stats;
    }

    @Override
    public Map<String, Long> counters() {
        Map<String, Long> all = stats.snapshot();
        all.putAll(driverCounts);
        return all;
    }

    @Override
    public List<PeerTraffic> peers() {
        List<PeerTraffic> all = new ArrayList<>();
        lanes.forEach(lane -> lane.tell(all));
        all.sort(Comparator.comparing(traffic -> traffic.peer().toString()));
        return all;
    }

    @Override
    public List<Stage> stages() {
        return lanes.stream().map(Lane::stage).toList();
    }

    /** How many peers have a queue for messages of a class; loop only. */
    int peerCount(TrafficClass traffic) {
        return lanes.get(traffic.ordinal()).peers.size();
    }

    @Override
    public boolean send(Endpoint to, Message message) {
        Objects.requireNonNull(to, "to");
        long now = time.nanos();
        return isAccepted(trySend(to, message, MessageSize.estimate(message), now, now));
    }

    private long expiryOf(Message message, long acceptedNanos) {
        return acceptedNanos
                + TimeUnit.MILLISECONDS.toNanos(
                        Math.min(config.queueMillis(), message.left().millis()));
    }

    /** Returns why the message was not sent. */
    private Optional<TransportCounter> trySend(Endpoint to, Message message, long size, long acceptedNanos, long now) {
        if (!turn.tryLock()) {
            return Optional.of(TransportCounter.REFUSED_CLOSED);
        }
        try {
            if (isStopped()) {
                return Optional.of(TransportCounter.REFUSED_CLOSED);
            }
            if (size > config.lengths().messageBytes()) {
                return Optional.of(TransportCounter.REFUSED_TOO_LARGE);
            }
            sleepNanos = 0;
            if (to.equals(local())) {
                return offerToSelf(message) ? Optional.empty() : Optional.of(TransportCounter.REFUSED_QUEUE_FULL);
            }
            return sendToPeer(to, message, size, expiryOf(message, acceptedNanos), now);
        } finally {
            turn.unlock();
        }
    }

    private Optional<TransportCounter> sendToPeer(
            Endpoint to, Message message, long size, long expiresNanos, long now) {
        TrafficClass traffic = TrafficClass.of(message, size);
        Lane lane = lanes.get(traffic.ordinal());
        Optional<Peer> peer = lane.peers.at(to, now);
        if (peer.isEmpty() || peer.get().isShunned(now)) {
            return Optional.of(TransportCounter.REFUSED_NO_ROUTE);
        }
        if (!peer.get().mayTake(size, now)) {
            lane.countRefused(to, 1);
            return Optional.of(TransportCounter.REFUSED_QUEUE_FULL);
        }
        int length;
        try {
            length = writer.write(message, outgoing);
        } catch (IllegalArgumentException e) {
            faults.failed("Message " + message.verb() + " for " + to + " cannot be encoded in the wire schema.", e);
            return Optional.of(TransportCounter.REFUSED_TOO_LARGE);
        }
        if (length > config.lengths().messageBytes()) {
            return Optional.of(TransportCounter.REFUSED_TOO_LARGE);
        }
        boolean taken = peer.get().send(outgoing, length, expiresNanos, now);
        if (outgoing.capacity() > KEPT_SCRATCH_BYTES) {
            outgoing = new ExpandableArrayBuffer(SCRATCH_BYTES);
        }
        if (!taken) {
            lane.countRefused(to, 1);
            return Optional.of(TransportCounter.REFUSED_QUEUE_FULL);
        }
        lane.countTaken();
        return Optional.empty();
    }

    /** One turn of the loop. */
    int poll() {
        if (!turn.tryLock()) {
            return 0;
        }
        try {
            if (isStopped()) {
                // The sockets are no longer read, so they would wake the loop continuously.
                polling.cancel();
                return 0;
            }
            return pollOpen();
        } catch (RuntimeException e) {
            onAeronError(e);
            return 0;
        } finally {
            turn.unlock();
        }
    }

    private int pollOpen() {
        // Stays if this turn ends in an error, so that a recurring one does not make the loop spin.
        sleepNanos = Sockets.RETRY_NANOS;
        int work = aeron.work() ? 1 : 0;
        if (aeron.hasFailed()) {
            failed = true;
            faults.fatal("Aeron has stopped after an error. This node cannot send or receive until the bundle"
                    + " io.annulus.transport is restarted.");
            return 0;
        }
        for (Lane lane : lanes) {
            work += inbox.hasRoom(lane.traffic) ? lane.receive(aeron.sockets().turnNanos(), inbox) : 0;
        }
        work += deliverToSelf(SELF_BATCH);
        long now = time.nanos();
        for (Lane lane : lanes) {
            work += lane.send(now);
        }
        if (now - tickNanos > 0) {
            tickNanos = now + TICK_NANOS;
            lanes.forEach(lane -> lane.tidy(now));
            driverCounts = aeron.counters();
            sealed.ifPresent(channels -> channels.incoming().expire(now));
        }
        inbox.turnEnded(now);
        sleepNanos = work == 0 ? aeron.sockets().sleepNanos(now) : 0;
        return work;
    }

    private void onAeronError(Throwable error) {
        if (FileSpace.isLack(error)) {
            stats.count(TransportCounter.REFUSED_NO_SPACE);
            String message =
                    FileSpace.explain(config.directory(), config.lengths().termBytes());
            limit.hit(message);
            faults.failed(message, error);
        } else {
            limit.noteIfOutOfDescriptors(error);
            stats.count(TransportCounter.AERON_ERRORS);
            faults.failed("Aeron reported an error.", error);
        }
    }

    @Override
    public void close() {
        if (turn.isHeldByCurrentThread()) {
            throw new IllegalStateException("the messenger on " + local()
                    + " cannot be closed from a message handler; close it from another thread or a later task");
        }
        polling.cancel();
        try {
            Uninterrupted.call("kv-aeron-close", () -> {
                closeUninterrupted();
                return this;
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeUninterrupted() throws InterruptedException {
        if (!turn.tryLock(CLOSE_SECONDS, TimeUnit.SECONDS)) {
            faults.fatal("The event loop has not returned from the messenger on " + local() + " for " + CLOSE_SECONDS
                    + " s. Its port and directory stay in use until it does.");
            Thread late = new Thread(this::closeWhenTheLoopReturns, "kv-aeron-close");
            late.setDaemon(true);
            late.start();
            return;
        }
        closeAndUnlock();
    }

    private void closeWhenTheLoopReturns() {
        turn.lock();
        closeAndUnlock();
    }

    private void closeAndUnlock() {
        try {
            if (!closed) {
                closed = true;
                lanes.forEach(lane -> lane.peers.close());
                aeron.close();
            }
        } finally {
            turn.unlock();
        }
    }

    /** Connects the messenger to the loop. It sleeps without the lock, so a sleeping loop does not delay a close. */
    private final class Poller implements BlockingPollable {

        @Override
        public int poll() {
            return AeronMessenger.this.poll();
        }

        @Override
        public void await(long timeoutNanos) {
            if (sleepNanos > 0) {
                aeron.sockets().await(Math.min(timeoutNanos, sleepNanos));
            }
        }

        @Override
        public void wakeUp() {
            aeron.sockets().wakeUp();
        }
    }
}
