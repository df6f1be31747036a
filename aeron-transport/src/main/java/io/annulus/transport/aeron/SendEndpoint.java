package io.annulus.transport.aeron;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.annulus.spi.text.EscapedLog;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket from which a node sends to one peer. It reports to {@link Sockets} when Aeron must run again, and lets Aeron send long
 * datagrams while the peer and the path take them. Loop only.
 */
class SendEndpoint extends SendChannelEndpoint {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(SendEndpoint.class));

    /** Holds the windows of a nearby peer, because segmented sends fill the buffer faster than a device drains it. */
    private static final int SEND_BUFFER_BYTES = 512 << 10;

    /** Every path carries this UDP payload. */
    private static final int SAFE_BYTES = 512;

    /** More NAKs than a socket buffer of the usual size holds. */
    private static final int MAX_DRAINED = 4_096;

    private final Sockets sockets;
    private final DatagramSizes sizes;
    private final TransportStats stats;
    private final DatagramLimit limit;
    private final LossBackoff backoff;
    private final PathSearch path;
    private final NanoClock clock;
    private final Sockets.Readiness readiness = new Sockets.Readiness();

    /** The streams to this peer, by session id. */
    private final Int2ObjectHashMap<Outflow> outflows = new Int2ObjectHashMap<>();

    /** Setup frames have their session and stream ids at the same offsets as data frames. */
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();

    /** Empty on loopback, and until the socket is open. */
    private Optional<PathProbes> probes = Optional.empty();

    /** The length at which the socket cuts what it sends, or 0. */
    private int segmentBytes;

    private boolean isSendingProbe;
    private boolean peerTakesLong;

    private boolean hasLoggedRefusal;
    private boolean isDraining;

    /** Whether the last read of the socket found a datagram. */
    private boolean hasReceived;

    SendEndpoint(
            UdpChannel channel,
            AtomicCounter status,
            MediaDriver.Context context,
            Sockets sockets,
            DatagramSizes sizes,
            TransportStats stats) {
        super(channel, status, context);
        this.sockets = sockets;
        // The time of the current duty cycle, from which Aeron computes its own deadlines.
        this.clock = context.senderCachedNanoClock();
        this.sizes = sizes;
        this.stats = stats;
        this.limit = new DatagramLimit(sizes.frameBytes());
        this.path = new PathSearch(sizes.frameBytes(), sizes.shortBytes(), clock.nanoTime());
        this.backoff = new LossBackoff(clock.nanoTime());
    }

    @Override
    public void openChannel() {
        super.openChannel();
        readiness.isOfPeer = true;
        sockets.register(receiveDatagramChannel, readiness);
        if (!sizes.isLoopback()) {
            probes = Optional.of(new PathProbes(this, sendDatagramChannel, path, sockets.mtus()));
        }
    }

    @Override
    public void close() {
        probes.ifPresent(PathProbes::close);
        super.close();
    }

    @Override
    public void registerForSend(NetworkPublication publication) {
        super.registerForSend(publication);
        limit.add(publication);
        outflows.put(publication.sessionId(), new Outflow(sockets.flows(), publication, this::expectSilence));
    }

    @Override
    public void unregisterForSend(NetworkPublication publication) {
        limit.remove(publication);
        outflows.remove(publication.sessionId()).close();
        super.unregisterForSend(publication);
    }

    @Override
    public final int send(ByteBuffer buffer) {
        int length = buffer.remaining();
        header.wrap(buffer, buffer.position(), length);
        if (header.headerType() == HeaderFlyweight.HDR_TYPE_RTTM) {
            int sent = transmit(buffer);
            onHeard();
            return sent;
        }
        Outflow outflow = outflows.get(header.sessionId());
        if (DataHeaderFlyweight.isHeartbeat(header, length)) {
            // All streams share the buffer of heartbeats.
            header.reservedValue(outflow.isSparse ? SparseFormat.SPARSE : 0);
            if (!DataHeaderFlyweight.isEndOfStream(header)) {
                return outflow.admitHeartbeat(clock.nanoTime()) ? transmit(buffer) : 0;
            }
            if (outflow.hasEnded()) {
                return 0;
            }
        }
        if (header.headerType() == HeaderFlyweight.HDR_TYPE_SETUP) {
            // Aeron announces the current datagram limit, and a receiver refuses one above its window.
            SetupFlyweight setup = new SetupFlyweight(header);
            setup.mtuLength(Math.min(setup.mtuLength(), sizes.frameBytes()));
        }
        outflow.onActivity(clock.nanoTime());
        path.onSent(length);
        int sent = transmit(buffer);
        if (sent != length) {
            outflow.onRefusedSend();
            sockets.retrySoon();
        }
        return sent;
    }

    private void onHeard() {
        if (isResting()) {
            expectSilence();
        }
    }

    private boolean isResting() {
        for (Outflow outflow : outflows.values()) {
            if (outflow.isResting(clock.nanoTime())) {
                return true;
            }
        }
        return false;
    }

    /** Called when the peer has answered, and may send nothing more until it gets another datagram. */
    void expectSilence() {
        // Only an encrypted session has to know.
    }

    /** Sends one of Aeron's datagrams, and returns its length, or 0 if the socket did not accept it. */
    int transmit(ByteBuffer buffer) {
        return write(buffer);
    }

    /** What {@link #transmit} adds to a datagram. */
    int overheadBytes() {
        return 0;
    }

    /** The UDP payload above which the current datagram must be cut into segments. */
    final int packetBytes() {
        return sizes.isSegmented() && !isSendingProbe ? path.bytes() + overheadBytes() : Integer.MAX_VALUE;
    }

    /** Sends a datagram as one packet, even if the path may be too narrow for it. */
    final void sendProbe(ByteBuffer probe) {
        isSendingProbe = true;
        try {
            transmit(probe);
        } finally {
            isSendingProbe = false;
        }
    }

    /** Writes bytes to the socket unchanged. */
    final int write(ByteBuffer buffer) {
        if (!sendDatagramChannel.isConnected()) {
            return 0;
        }
        int length = buffer.remaining();
        boolean isLong = !isSendingProbe && length > path.bytes() + overheadBytes();
        try {
            if (!isLong && length > segmentBytes) {
                segmentAt(0);
            }
            return isLong ? writeLong(buffer) : sendDatagramChannel.write(buffer);
        } catch (PortUnreachableException e) {
            // The peer is down, and may return with another release.
            peerTakesLong = false;
            limit.set(path.bytes());
            return 0;
        } catch (IOException e) {
            if (!isSendingProbe && length > SAFE_BYTES) {
                path.onLoss();
            }
            if (isLong || segmentBytes > 0) {
                onRefusal(e);
            }
            // The error may be the ICMP reply to an earlier packet. Aeron reports one that a short datagram meets
            // again.
            return length > SAFE_BYTES ? 0 : super.send(buffer);
        }
    }

    private void segmentAt(int bytes) throws IOException {
        if (bytes != segmentBytes) {
            sendDatagramChannel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
            UdpOption.UDP_SEGMENT.set(sendDatagramChannel, bytes);
            segmentBytes = bytes;
        }
    }

    private int writeLong(ByteBuffer buffer) throws IOException {
        backoff.onLongDatagram();
        if (sizes.isSegmented()) {
            segmentAt(packetBytes());
        }
        int sent = sendDatagramChannel.write(buffer);
        if (sent == 0) {
            // The link is the bottleneck, and each further attempt would encrypt the whole datagram again.
            pause(TransportCounter.PAUSES_FOR_REFUSAL);
        } else if (sizes.isSegmented()) {
            stats.count(TransportCounter.SEGMENTED_SENT);
        }
        return sent;
    }

    /** Linux refuses segmentation on a route with a smaller MTU or with IPsec. Some versions then refuse short sends too. */
    private void onRefusal(IOException cause) {
        pause(TransportCounter.PAUSES_FOR_REFUSAL);
        if (!hasLoggedRefusal) {
            hasLoggedRefusal = true;
            LOG.info("Long datagrams to {} are paused, because a send failed: {}.", connectAddress, cause.getMessage());
        }
        try {
            segmentAt(0);
        } catch (IOException e) {
            errorHandler.onError(e);
        }
    }

    private void pause(TransportCounter reason) {
        backoff.onLoss(clock.nanoTime());
        if (limit.set(path.bytes())) {
            stats.count(reason);
        }
    }

    /** Reads one datagram per report of the selector, because status messages rarely queue up. */
    @Override
    public InetSocketAddress receive(ByteBuffer buffer) {
        if (!readiness.isReadable) {
            return null;
        }
        readiness.isReadable = false;
        hasReceived = false;
        try {
            InetSocketAddress from = receiveDatagramChannel.isOpen()
                    ? (InetSocketAddress) receiveDatagramChannel.receive(buffer.clear())
                    : null;
            hasReceived = from != null;
            return from;
        } catch (NoRouteToHostException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            // An ICMP reply: the port is closed, or a packet was too long. The peer's silence or its NAK follows.
            LOG.debug("A packet to {} was rejected.", connectAddress, e);
            return null;
        }
    }

    @Override
    public void onStatusMessage(
            StatusMessageFlyweight message,
            UnsafeBuffer buffer,
            int length,
            InetSocketAddress from,
            DriverConductorProxy conductor) {
        Outflow outflow = outflows.get(message.sessionId());
        if (outflow != null) {
            outflow.onStatusMessage(message, clock.nanoTime());
        }
        onHeard();
        peerTakesLong = !sizes.isSegmented() || message.groupTag() == DatagramSizes.JOINS_SEGMENTS;
        updateLimit();
        super.onStatusMessage(message, buffer, length, from, conductor);
        // Flags mark a stream that the peer has lost or ended.
        if (probes.isPresent() && message.flags() == 0) {
            probes.get().onHeard(message.sessionId(), message.streamId(), clock.nanoTime());
        }
    }

    @Override
    public void onRttMeasurement(
            RttMeasurementFlyweight message, UnsafeBuffer buffer, int length, InetSocketAddress from) {
        if (probes.isPresent() && (message.flags() & RttMeasurementFlyweight.REPLY_FLAG) == 0) {
            onHeard();
            probes.get().onAnswer(message.echoTimestampNs(), clock.nanoTime());
            updateLimit();
        } else {
            super.onRttMeasurement(message, buffer, length, from);
        }
    }

    private void updateLimit() {
        limit.set(peerTakesLong && backoff.allowsLong(clock.nanoTime()) ? sizes.longBytes(path.bytes()) : path.bytes());
    }

    /** Pauses first, so that the retransmission already uses short datagrams. */
    @Override
    public void onNakMessage(NakFlyweight message, UnsafeBuffer buffer, int length, InetSocketAddress from) {
        pause(TransportCounter.PAUSES_FOR_LOSS);
        Outflow outflow = outflows.get(message.sessionId());
        if (outflow != null && outflow.streamId() == message.streamId()) {
            outflow.onNak(message);
        }
        path.onLoss();
        probes.ifPresent(prober -> prober.onHeard(message.sessionId(), message.streamId(), clock.nanoTime()));
        if (!isDraining) {
            drain();
            outflows.forEachInt((session, each) -> each.retransmit(clock.nanoTime()));
        }
    }

    /**
     * Handles all that waits in the socket. A receiver repeats its NAK faster than a long gap is retransmitted. If each were answered,
     * status messages and the answers to probes would wait behind them for seconds, and all streams to the peer would stall.
     */
    private void drain() {
        isDraining = true;
        try {
            for (int i = 0; i < MAX_DRAINED && hasReceived; i++) {
                readiness.isReadable = true;
                DriverAccess.pollStatus(context, this);
            }
        } finally {
            isDraining = false;
        }
    }

    @Override
    public void checkForReResolution(long nowNanos, DriverConductorProxy conductor) {
        if (!isResting()) {
            super.checkForReResolution(nowNanos, conductor);
            sockets.resolver().wakeUp();
        }
    }
}
