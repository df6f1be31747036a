package io.annulus.transport.aeron;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What probing has found for each connected peer. Written by the loop, read by any thread. */
final class PathMtus {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(PathMtus.class));

    private final Map<Endpoint, Integer> mtus = new ConcurrentHashMap<>();
    private final Map<Endpoint, Integer> blocked = new ConcurrentHashMap<>();

    /**
     * @param packetBytes the longest IP packet in use
     * @param isBlocked whether the path drops it, and no shorter one is possible
     */
    void put(Endpoint peer, int packetBytes, boolean isBlocked) {
        Integer before = mtus.put(peer, packetBytes);
        if (before != null && before != packetBytes) {
            LOG.info(
                    "Packets to {} now have up to {} bytes instead of {}, to fit the path MTU.",
                    peer,
                    packetBytes,
                    before);
        }
        if (!isBlocked) {
            blocked.remove(peer);
        } else if (blocked.put(peer, packetBytes) == null) {
            LOG.warn("{}", explain(peer, packetBytes));
        }
    }

    void remove(Endpoint peer) {
        mtus.remove(peer);
        blocked.remove(peer);
    }

    Map<Endpoint, Integer> snapshot() {
        return Map.copyOf(mtus);
    }

    /** Names one of the peers whose paths are too narrow. */
    List<Problem> problems() {
        return blocked.entrySet().stream()
                .min(Map.Entry.comparingByKey())
                .map(path -> Problem.degraded(Problem.TRANSPORT, explain(path.getKey(), path.getValue())))
                .stream()
                .toList();
    }

    private static String explain(Endpoint peer, int packetBytes) {
        return "A path MTU is too small: packets of " + packetBytes + " bytes do not reach " + peer
                + " in one piece, so long messages are fragmented or lost."
                + " Raise the MTU to 1280, or set datagram.bytes in annulus.transport on all nodes to a multiple of 32 that is at least 80 below it.";
    }
}
