package io.annulus.resp;

import static io.annulus.api.cluster.MemberStatus.DOWN;
import static io.annulus.api.cluster.MemberStatus.SUSPECT;
import static io.annulus.api.cluster.MemberStatus.UP;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.NodeReport;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.resp.PortMetrics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerPortsTest {
    private static final NodeId PEER = new NodeId("peer");
    private static final Map<NodeId, NodeReport> SILENT = Map.of();
    private static final Map<NodeId, NodeReport> NO_PORT = report(Map.of());
    private static final Map<NodeId, NodeReport> ACCEPTS = report(Map.of(PortMetrics.ACCEPTING, 1L));
    private static final Map<NodeId, NodeReport> REFUSES = report(Map.of(PortMetrics.ACCEPTING, 0L));

    private final PeerPorts peers = new PeerPorts();
    private long generation = 1;

    @Test
    void aNodeIsLostOnceForEachTimeThatItGoesDown() {
        for (int i = 0; i < 2; i++) {
            assertFalse(isLost(UP, ACCEPTS));
            assertTrue(isLost(DOWN, SILENT));
            assertFalse(isLost(DOWN, SILENT));
            assertFalse(peers.missesAny());
        }
    }

    @Test
    void neitherGossipNorAMissingReportIsEnough() {
        assertFalse(isLost(UP, ACCEPTS));
        assertFalse(isLost(UP, SILENT));
        assertFalse(isLost(SUSPECT, SILENT));
        assertFalse(isLost(DOWN, ACCEPTS));
        assertFalse(isLost(UP, ACCEPTS));
    }

    @Test
    void aDrainAndTheStopAfterItAreOneLoss() {
        assertTrue(isLost(UP, REFUSES));
        assertFalse(isLost(UP, REFUSES));
        assertFalse(isLost(UP, NO_PORT));
        assertFalse(isLost(DOWN, SILENT));
    }

    @Test
    void aClosedPortIsALoss() {
        assertFalse(isLost(UP, ACCEPTS));
        assertTrue(isLost(UP, NO_PORT));
        assertFalse(isLost(UP, NO_PORT));
    }

    @Test
    void aNodeWithoutAPortOrThatWasAlreadyDownIsNoLoss() {
        assertFalse(isLost(DOWN, SILENT));
        assertFalse(isLost(UP, NO_PORT));
        assertFalse(isLost(UP, NO_PORT));
        assertFalse(isLost(DOWN, SILENT));
    }

    @Test
    void aNodeThatCrashesBeforeItReportsItsPortIsALoss() {
        assertFalse(isLost(UP, NO_PORT));
        assertTrue(isLost(DOWN, SILENT));
        see(UP);
        assertTrue(isLost(DOWN, SILENT));
    }

    @Test
    void aDrainedNodeThatRestartsCanBeLostAgain() {
        assertTrue(isLost(UP, REFUSES));
        generation++;
        assertFalse(isLost(UP, NO_PORT));
        assertFalse(isLost(UP, NO_PORT));
        assertTrue(isLost(DOWN, SILENT));
    }

    @Test
    void aNodeThatGossipForgetsIsALoss() {
        assertFalse(isLost(UP, ACCEPTS));
        peers.see(List.of());
        assertTrue(peers.missesAny());
        assertTrue(peers.settle(SILENT).isPresent());
        peers.see(List.of());
        assertFalse(peers.settle(SILENT).isPresent());
    }

    private boolean isLost(MemberStatus status, Map<NodeId, NodeReport> reports) {
        see(status);
        return peers.settle(reports).isPresent();
    }

    private void see(MemberStatus status) {
        Member member = new Member(PEER, new Endpoint("127.0.0.1", 7800), 1, "rack", 1, generation, 1, 1, 1, 0);
        peers.see(List.of(new MemberView(member, status, 0)));
    }

    private static Map<NodeId, NodeReport> report(Map<String, Long> figures) {
        return Map.of(PEER, new NodeReport(Map.of(), figures));
    }
}
