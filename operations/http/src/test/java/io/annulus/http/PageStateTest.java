package io.annulus.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.HintStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingState;
import io.annulus.monitoring.FakeAnnulus;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PageStateTest {

    private static final NodeId OTHER = new NodeId("n1");

    @Test
    void aNodeThatIsAlwaysOneVoteBehindIsInStep() {
        Heard heard = Heard.NOTHING;
        for (long epoch = 5; epoch < 9; epoch++) {
            heard = heard.withOpinions(at(epoch - 1), epoch);
            assertEquals(Set.of(), heard.outOfStep());
        }
    }

    @Test
    void aNodeThatStaysBehindIsOutOfStepUntilItCatchesUp() {
        Heard heard = Heard.NOTHING.withOpinions(at(4), 5).withOpinions(at(4), 5);
        assertEquals(Set.of(OTHER), heard.withReports(Map.of(), 1).outOfStep());
        assertEquals(Set.of(), heard.withOpinions(at(5), 5).outOfStep());
    }

    @Test
    void soIsOneThatStaysAheadOfThisNode() {
        Heard heard = Heard.NOTHING.withOpinions(at(6), 5);
        assertEquals(Set.of(), heard.outOfStep());
        assertEquals(Set.of(OTHER), heard.withOpinions(at(6), 5).outOfStep());
        assertEquals(Set.of(), heard.withOpinions(at(7), 6).outOfStep());
    }

    @Test
    void backupsAreShownByName() {
        FakeAnnulus node = new FakeAnnulus();
        node.agreed = node.agreed
                .with("backup", "0\nff 3 3000 b\ntrue\nff 1 1000 a\n1000\n1\nIt failed.")
                .with("restoring/carts", "older 0 0 0");
        String state = PageState.of(FakeScene.scene(node)).replace(" ", "");
        assertTrue(state.contains("\"running\":{\"name\":\"19700101T000003Z-ff-3\",\"node\":\"b\""), state);
        assertTrue(state.contains("\"lastGood\":{\"name\":\"19700101T000001Z-ff-1\""), state);
        assertTrue(state.contains("\"restoring\":{\"name\":\"older\"}"), state);
    }

    @Test
    void aMapIsShownWithItsGuaranteeAndTypes() {
        FakeAnnulus node = new FakeAnnulus();
        assertFalse(PageState.of(FakeScene.scene(node)).contains("\"map\""));
        node.agreed = node.agreed.with("map/carts", "java.lang.String -> org.example.Cart");
        String state = PageState.of(FakeScene.scene(node));
        assertTrue(state.contains("\"map\":\"available: java.lang.String -> org.example.Cart\""), state);
    }

    private static Map<NodeId, NodeOpinion> at(long epoch) {
        return Map.of(OTHER, new NodeOpinion(epoch, 1, RingState.Standing.OWNER, true, HintStatus.NONE, Map.of()));
    }
}
