package io.annulus.resp;

import io.annulus.api.NodeReport;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.resp.PortMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which nodes may be the master of a Sentinel client, and which of them have been lost. It returns each loss once. Owned by the listener's thread. */
final class PeerPorts {
    /** A node opens its port after it has started to gossip, so one report without a port proves nothing. */
    private static final int REPORTS_FOR_NO_PORT = 2;

    private final Map<NodeId, Peer> peers = new HashMap<>();

    private static final class Peer {
        Member member;
        boolean isDown = true;
        boolean isLost = true;
        boolean wasAccepting;
        boolean hasPort;
        int emptyReports;

        void see(MemberView view) {
            boolean isDownNow = view.status() == MemberStatus.DOWN;
            if (!isDownNow && (isDown || view.member().generation() != member.generation())) {
                // A client can move to it, and lose it again, before it reports.
                isLost = false;
                emptyReports = 0;
            }
            member = view.member();
            isDown = isDownNow;
        }

        boolean isMissed() {
            return isDown && !isLost && (hasPort || emptyReports < REPORTS_FOR_NO_PORT);
        }

        /** Returns whether it is newly lost. */
        boolean reported(NodeReport report) {
            boolean showsPort = report.figures().containsKey(PortMetrics.ACCEPTING);
            boolean accepts = report.figure(PortMetrics.ACCEPTING) > 0;
            boolean isLostNow = !accepts && !isLost && (showsPort || wasAccepting);
            isLost = !accepts && (isLost || isLostNow);
            wasAccepting = accepts;
            hasPort |= showsPort;
            emptyReports = showsPort ? 0 : Math.min(emptyReports + 1, REPORTS_FOR_NO_PORT);
            return isLostNow;
        }

        /** Returns whether it is newly lost. */
        boolean wasSilent() {
            boolean isLostNow = isMissed();
            isLost |= isLostNow;
            wasAccepting &= !isLostNow;
            return isLostNow;
        }
    }

    /** Takes the view of gossip. A node that it has forgotten counts as down. */
    void see(List<MemberView> views) {
        Map<NodeId, MemberView> known =
                views.stream().collect(Collectors.toMap(view -> view.member().node(), Function.identity()));
        known.forEach(
                (node, view) -> peers.computeIfAbsent(node, any -> new Peer()).see(view));
        peers.forEach((node, peer) -> peer.isDown |= !known.containsKey(node));
        peers.entrySet()
                .removeIf(peer ->
                        !known.containsKey(peer.getKey()) && !peer.getValue().isMissed());
    }

    /** Whether gossip suggests a loss that reports have yet to confirm. */
    boolean missesAny() {
        return peers.values().stream().anyMatch(Peer::isMissed);
    }

    /** Takes the reports of all nodes that have replied, and returns one of those that are newly lost. */
    Optional<Member> settle(Map<NodeId, NodeReport> reports) {
        Optional<Member> lost = Optional.empty();
        for (Peer peer : peers.values()) {
            NodeId node = peer.member.node();
            if (reports.containsKey(node) ? peer.reported(reports.get(node)) : peer.wasSilent()) {
                lost = Optional.of(peer.member);
            }
        }
        return lost;
    }
}
