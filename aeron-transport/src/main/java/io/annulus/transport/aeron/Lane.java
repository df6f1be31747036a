package io.annulus.transport.aeron;

import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.Header;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.net.PeerTraffic;
import io.annulus.spi.runtime.Stage;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.frame.DroppedFrameException;
import io.annulus.transport.frame.Frame;
import io.annulus.transport.frame.FrameReader;
import io.annulus.transport.frame.Reassembly;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/** The messages of one class, both ways: the peers that they go to, and the streams that they come by. Loop only. */
final class Lane {

    private static final long INCOMPLETE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SCRATCH_BYTES = 4 << 10;

    final Peers peers;
    final TrafficClass traffic;

    private final TurnLength turn;
    private final Peer.Shared shared;
    private final FrameReader reader;
    private final Reassembly reassembly;
    private final FragmentAssembler assembler = new FragmentAssembler(this::onMessage);
    private final Subscription subscription;

    /** Who is at the other end of each stream. */
    private final Int2ObjectHashMap<Source> sources = new Int2ObjectHashMap<>();

    /** The streams that may have messages. The first one has waited longest. */
    private final Queue<Inflow> unread = new ArrayDeque<>();

    private final Predicate<Endpoint> isFar = this::isFar;
    private byte[] incoming = new byte[SCRATCH_BYTES];
    private Inbox inbox;
    private long taken;
    private long refused;
    private int messagesLeft;
    private int bytesLeft;

    Lane(TrafficClass traffic, Peer.Shared shared) {
        this.traffic = traffic;
        this.turn = new TurnLength(traffic.turnMessages(), traffic.mostTurnMessages());
        this.shared = shared;
        TransportConfig config = shared.config();
        peers = new Peers(traffic, shared);
        reader = new FrameReader(config.clusterName());
        reassembly = new Reassembly(
                config.clusterName(),
                config.lengths().messageBytes(),
                traffic.reassemblyBytes(config.totalBytes()),
                INCOMPLETE_NANOS,
                shared.stats());
        subscription = shared.aeron().subscribe(traffic, this::onStream, this::onStreamEnd);
    }

    /** Hands over what has come, and returns 0 only if nothing was consumed. */
    int receive(long nowNanos, Inbox arrivals) {
        inbox = arrivals;
        messagesLeft = turn.messages();
        bytesLeft = turn.bytes();
        int work = 0;
        // Aeron counts fragments, whose length depends on the sender's MTU.
        while (!unread.isEmpty() && messagesLeft > 0 && bytesLeft > 0) {
            work += unread.remove().poll(assembler, messagesLeft) ? 1 : 0;
        }
        turn.turnEnded(nowNanos, turn.messages() - messagesLeft, turn.bytes() - bytesLeft);
        return work;
    }

    int send(long nowNanos) {
        return peers.poll(nowNanos, isFar);
    }

    /** Only the receiver of a stream measures its round trip, so this goes by the stream on which the peer's requests arrive. */
    private boolean isFar(Endpoint peer) {
        for (Source source : sources.values()) {
            if (source.sender.filter(sender -> sender.endpoint().equals(peer)).isPresent()
                    && shared.aeron()
                            .roundTrips()
                            .isTooFarFor(source.address, shared.aeron().termBytes(traffic))) {
                return true;
            }
        }
        return false;
    }

    /** Lets go of what nobody has used or completed for long. */
    void tidy(long nowNanos) {
        reassembly.expire(nowNanos);
        peers.tidy(nowNanos);
    }

    /** Adds what went to and came from each peer. */
    void tell(List<PeerTraffic> all) {
        Map<Endpoint, List<Source>> from = sources.values().stream()
                .filter(source -> source.sender.isPresent())
                .collect(Collectors.groupingBy(
                        source -> source.sender.orElseThrow().endpoint()));
        Set<Endpoint> endpoints = new HashSet<>(from.keySet());
        endpoints.addAll(peers.endpoints());
        for (Endpoint endpoint : endpoints) {
            List<Source> itsSources = from.getOrDefault(endpoint, List.of());
            Peer.Sent sent = peers.sentTo(endpoint);
            all.add(new PeerTraffic(
                    endpoint,
                    traffic.name().toLowerCase(Locale.ROOT),
                    sent.messages(),
                    sent.bytes(),
                    itsSources.stream().mapToLong(source -> source.messages).sum(),
                    itsSources.stream().mapToLong(source -> source.bytes).sum(),
                    sent.waitingBytes(),
                    sent.refused(),
                    itsSources.stream()
                            .mapToLong(source -> shared.aeron().roundTrips().microsTo(source.address))
                            .max()
                            .orElse(-1)));
        }
    }

    void countTaken() {
        taken++;
    }

    void countRefused(Endpoint peer, int messages) {
        refused += messages;
        peers.countRefused(peer, messages);
    }

    /** What waits for all peers together. */
    Stage stage() {
        long waiting = peers.endpoints().stream()
                .mapToLong(endpoint -> peers.sentTo(endpoint).waitingBytes())
                .sum();
        String name = "network." + traffic.name().toLowerCase(Locale.ROOT);
        return new Stage(
                name, "bytes", waiting, traffic.queueBytes(shared.config().totalBytes()), taken, refused);
    }

    /** How many bytes its senders together may have in flight, however small the socket buffer is. */
    long windowBytes() {
        return subscription.images().stream()
                .mapToLong(image -> traffic.windowBytes(image.termBufferLength()))
                .sum();
    }

    private void onStream(Image image) {
        // A stream that has timed out can return before Aeron has announced its end.
        if (sources.containsKey(image.sessionId())) {
            forget(image.sessionId());
        }
        String address = image.sourceIdentity();
        Inflow inflow = new Inflow(shared.aeron().sockets().flows(), image, traffic.streamId(), unread);
        sources.put(image.sessionId(), new Source(shared.aeron().callerAt(address), address, inflow));
    }

    private void onStreamEnd(Image image) {
        Source source = sources.get(image.sessionId());
        if (source != null && source.inflow.isOf(image)) {
            forget(image.sessionId());
        }
    }

    private void forget(int stream) {
        assembler.freeSessionBuffer(stream);
        reassembly.end(stream);
        Source source = sources.remove(stream);
        source.inflow.close();
        peers.forgetOpposite(source.inflow);
        shared.aeron().roundTrips().forget(source.address);
    }

    private void onMessage(DirectBuffer buffer, int offset, int length, Header header) {
        messagesLeft--;
        bytesLeft -= length;
        if (SparseFormat.isSparse(header.reservedValue())) {
            sources.get(header.sessionId()).inflow.onSparseMessage(header.reservedValue(), header.position());
        }
        shared.stats().add(TransportCounter.BYTES_RECEIVED, length);
        if (length > shared.config().lengths().messageBytes()) {
            shared.stats().count(TransportCounter.DROPPED_MALFORMED);
            return;
        }
        try {
            read(header.sessionId(), arrayOf(buffer, offset, length), length);
        } catch (DroppedFrameException e) {
            shared.stats().count(e.counter());
            shared.faults().dropped(e.getMessage());
        }
    }

    /** An array that starts with the message. One of several fragments already lies in the assembler's array. */
    private byte[] arrayOf(DirectBuffer buffer, int offset, int length) {
        if (buffer.byteArray() != null && buffer.wrapAdjustment() + offset == 0) {
            return buffer.byteArray();
        }
        if (incoming.length < length) {
            incoming = new byte[length];
        }
        buffer.getBytes(offset, incoming, 0, length);
        return incoming;
    }

    private void read(int stream, byte[] bytes, int length) throws DroppedFrameException {
        if (!reader.isPart(bytes, length)) {
            deliver(stream, reader.read(bytes, length), length);
            return;
        }
        Optional<ByteBuffer> whole =
                reassembly.add(stream, bytes, length, shared.time().nanos());
        if (whole.isPresent()) {
            deliver(
                    stream,
                    reader.read(whole.get().array(), whole.get().limit()),
                    whole.get().limit());
        }
    }

    private void deliver(int stream, Frame frame, int length) throws DroppedFrameException {
        Source source = sources.get(stream);
        if (!source.isOf(frame.sender())) {
            throw DroppedFrameException.forged(source.caller.orElseThrow().node()
                    + " sent a frame that claims to be from " + frame.sender().node());
        }
        if (source.messages == 0 && source.inflow.isSparse) {
            peers.setOpposite(frame.sender().endpoint(), source.inflow);
        }
        source.count(frame.sender(), length);
        inbox.add(traffic, frame, length);
    }
}
