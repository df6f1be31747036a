package io.annulus.transport.aeron;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import io.annulus.transport.seal.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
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

    private static final Logger LOG = LoggerFactory.getLogger(SendEndpoint.class);

    /** Holds the windows of a nearby peer, because segmented sends fill the buffer faster than a device drains it. */
    private static final int SEND_BUFFER_BYTES = 512 << 10;

    private final Sockets sockets;
    private final DatagramSizes sizes;
    private final TransportStats stats;
    private final DatagramLimit limit;
    private final LossBackoff backoff;
    private final NanoClock clock;
    private final Sockets.Readiness readiness = new Sockets.Readiness();

    /** The streams to this peer, by session id. */
    private final Int2ObjectHashMap<Outflow> outflows = new Int2ObjectHashMap<>();

    /** Setup frames have their session and stream ids at the same offsets as data frames. */
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();

    /** Whether the socket has sent a long datagram since its last error, and so has the options for that. */
    private boolean isPrepared;

    private boolean hasLoggedRefusal;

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
        this.limit = new DatagramLimit(sizes.shortBytes());
        this.backoff = new LossBackoff(clock.nanoTime());
    }

    @Override
    public void openChannel() {
        super.openChannel();
        readiness.isOfPeer = true;
        sockets.register(receiveDatagramChannel, readiness);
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
            setup.mtuLength(Math.min(setup.mtuLength(), sizes.shortBytes()));
        }
        outflow.onActivity(clock.nanoTime());
        int sent = transmit(buffer);
        if (sent != length) {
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

    /** Writes bytes to the socket unchanged. */
    final int write(ByteBuffer buffer) {
        boolean isLong = buffer.remaining() > sizes.shortBytes() + Sealing.overhead();
        if (!isLong && !isPrepared || !sendDatagramChannel.isConnected()) {
            return super.send(buffer);
        }
        try {
            return isLong ? writeLong(buffer) : sendDatagramChannel.write(buffer);
        } catch (PortUnreachableException e) {
            // The peer is down, and may return with another release.
            limit.set(sizes.shortBytes());
            return 0;
        } catch (IOException e) {
            onRefusal(e);
            return isLong ? 0 : super.send(buffer);
        }
    }

    private int writeLong(ByteBuffer buffer) throws IOException {
        backoff.onLongDatagram();
        if (!isPrepared && sizes.isSegmented()) {
            sendDatagramChannel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
            UdpOffload.UDP_SEGMENT.set(sendDatagramChannel, sizes.packetBytes());
        }
        isPrepared = true;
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
            if (isPrepared && sizes.isSegmented()) {
                UdpOffload.UDP_SEGMENT.set(sendDatagramChannel, 0);
            }
            isPrepared = false;
        } catch (IOException e) {
            errorHandler.onError(e);
        }
    }

    private void pause(TransportCounter reason) {
        backoff.onLoss(clock.nanoTime());
        if (limit.set(sizes.shortBytes())) {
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
        return super.receive(buffer);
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
        boolean peerTakesLong = !sizes.isSegmented() || message.groupTag() == DatagramSizes.JOINS_SEGMENTS;
        limit.set(peerTakesLong && backoff.allowsLong(clock.nanoTime()) ? sizes.longBytes() : sizes.shortBytes());
        super.onStatusMessage(message, buffer, length, from, conductor);
    }

    /** Pauses first, so that the retransmission already uses short datagrams. */
    @Override
    public void onNakMessage(NakFlyweight message, UnsafeBuffer buffer, int length, InetSocketAddress from) {
        pause(TransportCounter.PAUSES_FOR_LOSS);
        Outflow outflow = outflows.get(message.sessionId());
        if (outflow != null) {
            outflow.beforeNak(clock.nanoTime());
        }
        super.onNakMessage(message, buffer, length, from);
    }

    @Override
    public void checkForReResolution(long nowNanos, DriverConductorProxy conductor) {
        if (!isResting()) {
            super.checkForReResolution(nowNanos, conductor);
            sockets.resolver().wakeUp();
        }
    }
}
