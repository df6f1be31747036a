package io.annulus.transport.aeron;

import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.seal.Sealing;
import io.annulus.transport.seal.Segments;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.DatagramChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lengths of a node's datagrams before encryption.
 *
 * @param controlBytes the limit of the control stream, which must pass even where jumbo frames were configured by mistake
 * @param shortBytes the limit of an ordinary datagram, and of each of Aeron's frames
 * @param longBytes the limit of a long datagram; equal to {@code shortBytes} if the node sends none
 * @param isSegmented whether a long datagram travels as segments, and not as one packet
 */
record DatagramSizes(int controlBytes, int shortBytes, int longBytes, boolean isSegmented) {

    /** The tag on the status messages of a node that joins segments and acknowledges sparse streams. Earlier releases send no tag and ignore it. */
    static final long JOINS_SEGMENTS = 1;

    private static final Logger LOG = LoggerFactory.getLogger(DatagramSizes.class);
    private static final int LOOPBACK_BYTES = 8 << 10;

    /** Chooses the sizes for a bound address and the configured {@code datagram.bytes}. */
    static DatagramSizes choose(InetAddress address, int configured, boolean isSealed) {
        if (address.isLoopbackAddress() && configured == TransportConfig.USUAL_DATAGRAM) {
            return new DatagramSizes(LOOPBACK_BYTES, LOOPBACK_BYTES, Segments.MAX_PLAIN_BYTES, false);
        }
        int control = Math.min(configured, TransportConfig.USUAL_DATAGRAM);
        int packet = configured + Sealing.overhead();
        return isSealed && canSegment(packet)
                ? new DatagramSizes(control, configured, Segments.maxPlainBytes(packet), true)
                : new DatagramSizes(control, configured, configured, false);
    }

    private static boolean canSegment(int packetBytes) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            UdpOffload.UDP_SEGMENT.set(probe, packetBytes);
            return true;
        } catch (IOException e) {
            LOG.info("UDP segmentation is off, so each packet takes a system call: {}.", e.getMessage());
            return false;
        }
    }

    int frameBytes(TrafficClass traffic) {
        return traffic == TrafficClass.CONTROL ? controlBytes : shortBytes;
    }

    /** The longest UDP payload on the wire. */
    int packetBytes() {
        return (isSegmented ? shortBytes : longBytes) + Sealing.overhead();
    }
}
