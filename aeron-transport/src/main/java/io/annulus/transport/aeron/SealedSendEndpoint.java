package io.annulus.transport.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.annulus.transport.frame.DroppedFrameException;
import io.annulus.transport.seal.OutgoingSeal;
import io.annulus.transport.seal.Sealing;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.agrona.concurrent.status.AtomicCounter;

/** The socket from which a node sends to one peer, with everything that passes it sealed. Loop only. */
final class SealedSendEndpoint extends SendEndpoint {

    private final SealedChannels channels;
    private final OutgoingSeal seal;

    SealedSendEndpoint(
            UdpChannel channel,
            AtomicCounter status,
            MediaDriver.Context context,
            Sockets sockets,
            DatagramSizes sizes,
            SealedChannels channels) {
        super(channel, status, context, sockets, sizes, channels.stats());

        this.channels = channels;
        this.seal = new OutgoingSeal(channels.sealing(), channels.nanos());
    }

    /** What cannot be sealed yet is as good as lost on the way: Aeron sends it again. */
    @Override
    int transmit(ByteBuffer buffer) {
        int length = buffer.remaining();
        long now = channels.nanos();
        seal.call(now).ifPresent(this::write);
        Optional<ByteBuffer> sealed = seal.seal(buffer, packetBytes(), now);
        if (sealed.isEmpty()) {
            buffer.position(buffer.limit());
            return length;
        }
        int size = sealed.get().remaining();
        return write(sealed.get()) == size ? length : 0;
    }

    @Override
    void expectSilence() {
        seal.expectSilence();
    }

    @Override
    int overheadBytes() {
        return Sealing.overhead();
    }

    @Override
    public InetSocketAddress receive(ByteBuffer buffer) {
        InetSocketAddress from = super.receive(buffer);
        if (from == null) {
            return null;
        }
        try {
            int length = seal.open(buffer, buffer.position(), channels.nanos());
            buffer.position(length);
            return length == 0 ? null : from;
        } catch (DroppedFrameException e) {
            channels.dropped(e);
            return null;
        }
    }
}
