package io.annulus.api.net;

import io.annulus.api.cluster.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The traffic between this node and a peer since their current connections were opened.
 *
 * @param peer its address
 * @param kind the traffic class: {@code control}, {@code request} or {@code bulk}
 * @param sentMessages messages sent
 * @param sentBytes bytes sent
 * @param receivedMessages messages received
 * @param receivedBytes bytes received
 * @param waitingBytes bytes queued for the peer
 * @param refused messages rejected because the queue was full
 * @param roundTripMicros the round-trip time, or -1 if it was not measured
 */
public record PeerTraffic(
        Endpoint peer,
        String kind,
        long sentMessages,
        long sentBytes,
        long receivedMessages,
        long receivedBytes,
        long waitingBytes,
        long refused,
        long roundTripMicros) {

    public PeerTraffic {
        Objects.requireNonNull(peer, "peer");
        Objects.requireNonNull(kind, "kind");
    }

    /** The statistics by name, in the order of the components. */
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("sentMessages", sentMessages);
        figures.put("sentBytes", sentBytes);
        figures.put("receivedMessages", receivedMessages);
        figures.put("receivedBytes", receivedBytes);
        figures.put("waitingBytes", waitingBytes);
        figures.put("refused", refused);
        figures.put("roundTripMicros", roundTripMicros);
        return figures;
    }
}
