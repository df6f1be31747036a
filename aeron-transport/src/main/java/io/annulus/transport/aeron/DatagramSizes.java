package io.annulus.transport.aeron;

import io.annulus.spi.text.EscapedLog;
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
 * @param frameBytes the limit of each of Aeron's frames, of the control stream's datagrams, and of all datagrams until the path is probed
 * @param shortBytes the limit of an ordinary datagram on the widest path
 * @param isSegmented whether long datagrams travel as segments
 * @param isLoopback whether long datagrams travel as one packet, and paths are not probed
 */
record DatagramSizes(int frameBytes, int shortBytes, boolean isSegmented, boolean isLoopback) {

    /** The tag on the status messages of a node that joins segments and acknowledges sparse streams. Earlier releases send no tag and ignore it. */
    static final long JOINS_SEGMENTS = 1;

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(DatagramSizes.class));
    private static final int LOOPBACK_BYTES = 8 << 10;

    /** Fits an MTU of 1,280 with IPv6 and encryption. A frame cannot be cut once it is in a stream, so a longer one would block that when its path shrinks. */
    private static final int FRAME_BYTES = 1_184;

    /** Chooses the sizes for a bound address and the configured {@code datagram.bytes}. */
    static DatagramSizes choose(InetAddress address, int configured, boolean isSealed) {
        if (address.isLoopbackAddress() && configured == TransportConfig.USUAL_DATAGRAM) {
            return new DatagramSizes(LOOPBACK_BYTES, LOOPBACK_BYTES, false, true);
        }
        return new DatagramSizes(
                Math.min(configured, FRAME_BYTES),
                configured,
                isSealed && canSegment(configured + Sealing.overhead()),
                false);
    }

    private static boolean canSegment(int packetBytes) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            UdpOption.UDP_SEGMENT.set(probe, packetBytes);
            return true;
        } catch (IOException e) {
            LOG.info("UDP segmentation is off, so each packet takes a system call: {}.", e.getMessage());
            return false;
        }
    }

    /** The limit of a long datagram on a path that carries ordinary ones of the given length; that length if the node sends none. */
    int longBytes(int pathBytes) {
        if (isLoopback) {
            return Segments.MAX_PLAIN_BYTES;
        }
        return isSegmented ? Segments.maxPlainBytes(pathBytes + Sealing.overhead()) : pathBytes;
    }
}
