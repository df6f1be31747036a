package io.annulus.transport.aeron;

import io.aeron.CommonContext;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.text.EscapedLog;
import java.io.IOException;
import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the probes of one peer's {@link PathSearch}, and reports the result. A probe is a padded request for a round-trip measurement. Aeron's
 * receiver echoes its timestamp field and never has it retransmitted, so every release answers and a lost probe blocks nothing. Loop only.
 */
final class PathProbes {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(PathProbes.class));

    /** The IP and UDP headers. */
    private static final int IPV4_BYTES = 28;

    private static final int IPV6_BYTES = 48;

    private final SendEndpoint socket;
    private final DatagramChannel channel;
    private final PathSearch search;
    private final PathMtus results;
    private final Endpoint peer;
    private final boolean isIpv6;
    private boolean canForbidFragments = true;
    private int sessionId;
    private int streamId;

    PathProbes(SendEndpoint socket, DatagramChannel channel, PathSearch search, PathMtus results) {
        this.socket = socket;
        this.channel = channel;
        this.search = search;
        this.results = results;
        peer = Endpoint.parse(socket.udpChannel().channelUri().get(CommonContext.ENDPOINT_PARAM_NAME));
        isIpv6 = socket.udpChannel().remoteData().getAddress() instanceof Inet6Address;
    }

    /** The peer has just shown that it receives this stream. It answers probes only for such a stream. */
    void onHeard(int session, int stream, long nowNanos) {
        sessionId = session;
        streamId = stream;
        if (search.onHeard(nowNanos)) {
            sendRound();
        }
    }

    /** @param echo the negated length of a probe, or the round of a marker */
    void onAnswer(long echo, long nowNanos) {
        if (echo < 0) {
            search.onProbeAnswer((int) -echo);
        } else if (search.onMarkerAnswer((int) echo, nowNanos)) {
            sendRound();
        } else if (search.probeBytes() == 0) {
            allowFragmentsIfNeeded();
            results.put(
                    peer,
                    search.bytes() + socket.overheadBytes() + (isIpv6 ? IPV6_BYTES : IPV4_BYTES),
                    search.isBlocked());
        }
    }

    void close() {
        results.remove(peer);
    }

    private void sendRound() {
        setFragmentation(UdpOption.NEVER_FRAGMENT);
        socket.sendProbe(request(search.probeBytes(), -search.probeBytes()));
        socket.transmit(request(RttMeasurementFlyweight.HEADER_LENGTH, Integer.toUnsignedLong(search.round())));
        allowFragmentsIfNeeded();
    }

    private ByteBuffer request(int length, long echo) {
        ByteBuffer datagram = ByteBuffer.allocate(length);
        new RttMeasurementFlyweight(datagram)
                .sessionId(sessionId)
                .streamId(streamId)
                .echoTimestampNs(echo)
                .version(HeaderFlyweight.CURRENT_VERSION)
                .flags(RttMeasurementFlyweight.REPLY_FLAG)
                .headerType(HeaderFlyweight.HDR_TYPE_RTTM)
                .frameLength(RttMeasurementFlyweight.HEADER_LENGTH);
        return datagram;
    }

    /** On a path that is too narrow for a single frame, only fragments can arrive. */
    private void allowFragmentsIfNeeded() {
        if (search.needsFragments()) {
            setFragmentation(UdpOption.MAY_FRAGMENT);
        }
    }

    private void setFragmentation(int mode) {
        try {
            if (canForbidFragments) {
                (isIpv6 ? UdpOption.IPV6_MTU_DISCOVER : UdpOption.IP_MTU_DISCOVER).set(channel, mode);
            }
        } catch (IOException e) {
            canForbidFragments = false;
            LOG.info("Packets to {} may be fragmented, because {}.", peer, e.getMessage());
        }
    }
}
