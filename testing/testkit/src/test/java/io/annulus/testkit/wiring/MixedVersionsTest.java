package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topology changes while n1 is upgraded and the other members are not. */
class MixedVersionsTest {

    private boolean isInstalled;
    private final WholeNodes nodes = new WholeNodes(1, 4, new Seams() {
        @Override
        public int featureLevel(SimulatedNode node, int real) {
            return isInstalled ? real : FeatureLevel.THIRD;
        }
    });

    MixedVersionsTest() {
        isInstalled = true;
        upgrade(1);
        nodes.add();
        nodes.awaitAllUp();
    }

    @Test
    void plannedChangesWaitForTheLastMember() {
        for (RingChange change : List.of(
                new RingChange.Join(nodes.member(5)),
                new RingChange.Reweigh(WholeNodes.id(2), 2, "r2"),
                new RingChange.Alter(new KeyspaceQuorum("default", 2, 2, 2)),
                new RingChange.Leave(WholeNodes.id(1)))) {
            nodes.await(nodes.topology(1).discard());
            nodes.await(nodes.topology(1).add(change));
            String refusal = nodes.refusal(nodes.topology(1).commit(false));
            assertTrue(refusal.contains("[n2, n3, n4] run another version"), refusal);
        }

        upgrade(2, 3, 4);

        assertEquals(
                RingJob.State.COPYING,
                nodes.await(nodes.topology(1).commit(false)).state());
    }

    @Test
    void automaticJoinWaitsForTheLastMember() {
        nodes.configure(5, "join=auto", "join.settle.seconds=1");
        nodes.world.runFor(Duration.ofSeconds(20));
        assertEquals(4, nodes.ring(1).members().size());

        upgrade(2, 3, 4);

        nodes.until(() -> nodes.ring(1).members().size() == 5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deadMemberIsRemovedOrReplaced(boolean replaces) {
        nodes.node(4).die();
        nodes.await(nodes.topology(1)
                .add(
                        replaces
                                ? new RingChange.Replace(WholeNodes.id(4), nodes.member(5))
                                : new RingChange.Remove(WholeNodes.id(4))));
        nodes.await(nodes.topology(1).commit(false));
        nodes.awaitAllUp();

        assertEquals(replaces ? 4 : 3, nodes.ring(1).members().size());
    }

    private void upgrade(int... numbers) {
        for (int i : numbers) {
            nodes.node(i).stop();
            nodes.node(i).restart();
            nodes.world.runFor(Duration.ofSeconds(2));
        }
    }
}
