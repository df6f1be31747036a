package io.annulus.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that have a name or an endpoint of another. */
class NameTest {

    private static final long SEED = Seeds.seed();

    @Test
    void twoNodesOfOneNameBothSayWhereTheOtherIs() {
        for (int run = 0; run < 30; run++) {
            Cluster cluster = Cluster.of(4, SEED + run);
            SimulatedNode one = cluster.add("twin", 5);
            cluster.run(run % 3);
            SimulatedNode other = cluster.add("twin", 6);
            cluster.run(30);

            assertProblem(cluster, one, Cluster.endpoint(6).toString());
            assertProblem(cluster, other, Cluster.endpoint(5).toString());
            long before = cluster.world.nanos();
            int changes = cluster.changes.size();
            cluster.run(20);
            assertEquals(changes, cluster.changes.size(), () -> "the quarrel goes on after " + before);
            assertEquals(List.of(), cluster.membership(cluster.node(2)).problems());
        }
    }

    @Test
    void latecomerOfANameIsRefusedAndTheClusterDoesNotNotice() {
        for (int run = 0; run < 10; run++) {
            Cluster cluster = Cluster.of(5, SEED + run);
            cluster.secondsUntilWhole();
            cluster.run(5);
            int changes = cluster.changes.size();
            SimulatedNode late = cluster.add("n3", 6);
            cluster.run(30);

            List<String> problems = cluster.membership(late).problems();
            assertEquals(1, problems.size(), problems::toString);
            assertTrue(problems.get(0).endsWith("is refused: the other nodes ignore it"), problems::toString);
            assertFalse(cluster.membership(cluster.node(3)).problems().get(0).contains("refused"));
            assertEquals(
                    List.of(),
                    cluster.changes.stream()
                            .skip(changes)
                            .filter(change -> change.at() != late)
                            .toList());
        }
    }

    @Test
    void nodeThatGaveUpItsNameHasItAgainWhenTheOtherIsGone() {
        Cluster cluster = Cluster.of(4, 12);
        SimulatedNode one = cluster.add("twin", 5);
        SimulatedNode other = cluster.add("twin", 6);
        cluster.run(30);
        NodeId twin = new NodeId("twin");
        boolean oneKept = cluster.membership(cluster.node(1)).members().stream()
                .anyMatch(view -> view.member().endpoint().equals(one.settings().endpoint()));
        (oneKept ? one : other).crash();
        cluster.run(60);

        SimulatedNode left = oneKept ? other : one;
        Member seen = cluster.membership(cluster.node(1)).members().get(4).member();
        assertEquals(twin, seen.node());
        assertEquals(left.settings().endpoint(), seen.endpoint());
        assertTrue(cluster.isWhole());
    }

    private static void assertProblem(Cluster cluster, SimulatedNode node, String endpoint) {
        List<String> problems = cluster.membership(node).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.get(0).contains("use the name twin"), problems::toString);
        assertTrue(problems.get(0).contains("the node at " + endpoint), problems::toString);
    }

    /** Nobody passes on what was news long ago, and tables tell of the successor without the death. */
    @Test
    void whoMissedTheDeathLearnsOfTheSuccessorToo() {
        for (int run = 0; run < 10; run++) {
            Cluster cluster = Cluster.of(12, SEED + run);
            cluster.secondsUntilWhole();
            SimulatedNode away = cluster.node(1 + run);
            cluster.world.network().isolate(away);
            cluster.node(12).crash();
            SimulatedNode successor = cluster.add("successor", 12);
            cluster.run(3 + run % 3);
            cluster.world.network().heal();
            cluster.run(90);
            assertTrue(cluster.allSee(successor, MemberStatus.UP), "run " + run);
        }
    }

    @Test
    void nodeOfAnotherNameAtAnEndpointReplacesTheFormerOne() {
        Cluster cluster = Cluster.of(5, 8);
        cluster.secondsUntilWhole();
        cluster.node(5).crash();
        SimulatedNode successor = cluster.add("successor", 5);
        cluster.run(20);

        for (SimulatedNode node : cluster.running()) {
            List<String> names = cluster.membership(node).members().stream()
                    .map(view -> view.member().node().name())
                    .toList();
            assertEquals(List.of("n1", "n2", "n3", "n4", "successor"), names);
        }
        assertTrue(cluster.allSee(successor, MemberStatus.UP));
        SimulatedNode first = cluster.node(1);
        first.run(
                () -> assertEquals(MemberStatus.DOWN, cluster.membership(first).statusOf(new NodeId("n5"))));
    }
}
