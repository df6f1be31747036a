package io.annulus.transport.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.annulus.spi.text.EscapedLog;
import io.annulus.transport.frame.DroppedFrameException;
import io.annulus.transport.seal.IncomingSeal;
import io.annulus.transport.seal.Segments;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The socket at which a node receives, with everything that passes it sealed. Loop only. */
final class SealedReceiveEndpoint extends ReceiveEndpoint {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(SealedReceiveEndpoint.class));

    private final SealedChannels channels;
    private final IncomingSeal seal;
    private final boolean coalesces;
    private final UnsafeBuffer plain = new UnsafeBuffer(0, 0);

    SealedReceiveEndpoint(
            UdpChannel channel,
            DataPacketDispatcher dispatcher,
            AtomicCounter status,
            MediaDriver.Context context,
            Sockets sockets,
            DatagramSizes sizes,
            SealedChannels channels) {
        // A sender has the cluster key, and may have other settings.
        super(channel, dispatcher, status, context, sockets, anyLength -> true);
        this.channels = channels;
        this.seal = channels.incoming();
        this.coalesces = sizes.isSegmented();
    }

    @Override
    public void openChannel() {
        super.openChannel();
        if (coalesces) {
            try {
                UdpOption.UDP_GRO.set(receiveDatagramChannel, 1);
            } catch (IOException e) {
                LOG.info(
                        "UDP receive offload is off, so each received packet takes a system call: {}.", e.getMessage());
            }
        }
    }

    /** What cannot be sealed is for one that has gone. */
    @Override
    public int sendTo(ByteBuffer buffer, InetSocketAddress to) {
        int length = buffer.remaining();
        Optional<ByteBuffer> sealed = seal.seal(buffer, to);
        if (sealed.isEmpty()) {
            return length;
        }
        int size = sealed.get().remaining();
        return super.sendTo(sealed.get(), to) == size ? length : 0;
    }

    @Override
    void onRead(ByteBuffer buffer, int length, InetSocketAddress from) {
        int packetBytes = coalesces ? Segments.packetBytes(buffer, length) : length;
        long now = channels.nanos();
        int at = 0;
        do {
            onPacket(buffer, at, Math.min(packetBytes, length - at), from, now);
            at += packetBytes;
        } while (at < length);
    }

    private void onPacket(ByteBuffer buffer, int at, int length, InetSocketAddress from, long nowNanos) {
        try {
            int opened = seal.open(buffer, at, length, from, nowNanos);
            if (opened == IncomingSeal.CALL) {
                super.sendTo(seal.answer(length, from, nowNanos), from);
            } else if (opened != IncomingSeal.INCOMPLETE) {
                plain.wrap(seal.opened(), IncomingSeal.PLAIN_OFFSET, opened);
                dispatch(plain, opened, from);
            }
        } catch (DroppedFrameException e) {
            channels.dropped(e);
        }
    }
}
