package io.annulus.transport.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.annulus.transport.seal.IncomingSeal;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The socket at which a node receives. It is read only after the selector has reported it, and then until it is empty. Loop only.
 *
 * <p>Aeron's poller takes one datagram per duty cycle, and each cycle visits all streams. This class therefore dispatches the datagrams
 * itself, and gives the poller none.
 */
class ReceiveEndpoint extends ReceiveChannelEndpoint {

    private final Sockets sockets;
    private final Flows flows;
    private final IntPredicate takesTerms;
    private final Sockets.Readiness readiness = new Sockets.Readiness();
    private final AtomicCounter receivedBytes;
    private final ByteBuffer read = ByteBuffer.allocateDirect(IncomingSeal.MAX_READ_BYTES);
    private final UnsafeBuffer readView = new UnsafeBuffer(read);
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();

    /** @param takesTerms whether a sender may open a stream with terms of a length, for which Aeron fills a file on the loop */
    ReceiveEndpoint(
            UdpChannel channel,
            DataPacketDispatcher dispatcher,
            AtomicCounter status,
            MediaDriver.Context context,
            Sockets sockets,
            IntPredicate takesTerms) {
        super(channel, dispatcher, status, context);
        this.sockets = sockets;
        this.takesTerms = takesTerms;
        this.flows = sockets.flows();
        this.receivedBytes = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
    }

    @Override
    public void openChannel() {
        super.openChannel();
        sockets.register(receiveDatagramChannel, readiness);
        flows.attach(context, this);
    }

    @Override
    public final InetSocketAddress receive(ByteBuffer unused) {
        drain();
        return null;
    }

    final void drain() {
        while (readiness.isReadable && sockets.mayRead()) {
            InetSocketAddress from = super.receive(read);
            readiness.isReadable = from != null;
            if (from != null) {
                sockets.onRead(read.position());
                onRead(read, read.position(), from);
            }
        }
    }

    /** Handles the bytes of one read, which lie at the start of the buffer. */
    void onRead(ByteBuffer buffer, int length, InetSocketAddress from) {
        dispatch(readView, length, from);
    }

    /** Gives Aeron one of its datagrams. */
    final void dispatch(UnsafeBuffer datagram, int length, InetSocketAddress from) {
        receivedBytes.getAndAddRelease(length);
        if (!isValidFrame(datagram, length)) {
            return;
        }
        int type = FrameDescriptor.frameType(datagram, 0);
        if (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD) {
            data.wrap(datagram);
            onDataPacket(data, datagram, length, from, 0);
            wakeStream(length);
        } else if (type == HeaderFlyweight.HDR_TYPE_SETUP) {
            setup.wrap(datagram);
            if (takesTerms.test(setup.termLength())) {
                flows.sweepSoon();
                onSetupMessage(setup, datagram, length, from, 0);
            }
        } else if (type == HeaderFlyweight.HDR_TYPE_RTTM) {
            roundTrip.wrap(datagram);
            onRttMeasurement(roundTrip, datagram, length, from, 0);
            Inflow inflow = flows.inflows.get(Flows.key(roundTrip.streamId(), roundTrip.sessionId()));
            if (inflow != null) {
                flows.wake(inflow);
            }
        }
    }

    private void wakeStream(int length) {
        Inflow inflow = flows.inflows.get(Flows.key(data.streamId(), data.sessionId()));
        if (inflow == null) {
            return;
        }
        if (DataHeaderFlyweight.isHeartbeat(data, length)) {
            inflow.onHeartbeat(data.reservedValue());
        } else {
            inflow.onData();
        }
    }
}
