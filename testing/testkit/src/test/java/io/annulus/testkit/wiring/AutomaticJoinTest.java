package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.simulator.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes with {@code join = auto} and no keyspace file, beside three members. */
class AutomaticJoinTest {

    private int level = FeatureLevel.highest();

    private WholeNodes nodes = start();

    @Test
    void nodesThatStartTogetherJoinInOneJobWithTheKeyspacesOfTheMembers() {
        nodes.configure(1, "annulus.keyspace-default/timeoutMillis=1234");
        nodes.awaitAllUp();
        nodes.put(1, "key", "value", WriteOptions.acks(2));
        addAutomatic(4, 1);
        pass(2);
        addAutomatic(5, 1);
        addAutomatic(6, 0);
        nodes.add();

        awaitMembers(5);
        assertEquals(List.of(List.of(join(4), join(5))), jobs());
        assertEquals("value", nodes.get(5, "key"));
        assertEquals(nodes.keyspace(1).settings(), nodes.keyspace(5).settings());
        assertEquals(List.of(), nodes.annulus(6).diagnose());
    }

    @Test
    void aNodeThatKeepsRestartingHoldsUpNobody() {
        addAutomatic(4, 1);
        addAutomatic(5, 1);
        for (int round = 0; round < 7; round++) {
            pass(3);
            restart(5);
        }
        assertEquals(List.of(List.of(join(4))), jobs());
    }

    @Test
    void anOpenPlanOnAnyNodeGoesFirst() {
        nodes.await(nodes.topology(3).add(new RingChange.Reweigh(WholeNodes.id(1), 2, "r1")));
        addAutomatic(4, 1);
        awaitProblem("open plan on [n3]");
        assertEquals(List.of(), jobs());

        nodes.await(nodes.topology(3).discard());
        awaitMembers(4);
        assertEquals(List.of(), nodes.annulus(4).diagnose());
    }

    @Test
    void aDecommissionedNodeJoinsAgainOnlyOnAnEmptyDirectory() {
        addAutomatic(4, 1);
        awaitMembers(4);
        commit(new RingChange.Leave(WholeNodes.id(4)));
        assertStaysOut();

        wipe();
        awaitMembers(4);
    }

    @Test
    void aNodeThatWasRemovedWhileAmnesiacStaysOut() {
        addAutomatic(4, 1);
        awaitMembers(4);
        wipe();
        nodes.awaitAllUp();
        commit(new RingChange.Remove(WholeNodes.id(4)));
        assertStaysOut();
        assertArrayEquals(
                new byte[] {1},
                nodes.node(4).storage().system().read("was-member").orElseThrow());
    }

    @Test
    void aNodeThatNeverHeardOfItsCancelledJobStaysOut() {
        addAutomatic(4, 1);
        pass(2);
        nodes.node(4).kill();
        nodes.await(nodes.topology(1).cancel(commit(join(4)).id()));
        pass(2);
        nodes.node(4).restart();
        assertStaysOut();
    }

    @Test
    void aJoinWaitsForAMajorityAndSaysSo() {
        nodes.node(1).kill();
        nodes.node(2).kill();
        addAutomatic(4, 1);
        awaitProblem("No majority");

        nodes.node(1).restart();
        nodes.node(2).restart();
        awaitMembers(4);
    }

    @Test
    void aJoinBelowLevelThreeAsksForTheUpgrade() {
        level = FeatureLevel.SECOND;
        nodes = start();
        addAutomatic(4, 1);
        awaitProblem("kv:upgrade");
    }

    private WholeNodes start() {
        return new WholeNodes(46, 3, new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int real) {
                return level;
            }
        });
    }

    private void addAutomatic(int i, int weight) {
        nodes.add(weight);
        nodes.configure(i, "join=auto", "join.settle.seconds=4");
    }

    private void assertStaysOut() {
        awaitProblem("has left the ring");
        List<List<RingChange>> before = jobs();
        restart(4);
        pass(12);
        assertEquals(before, jobs());
        awaitProblem("has left the ring");
    }

    private void awaitProblem(String text) {
        for (int second = 0; second < 40; second++) {
            pass(1);
            if (nodes.annulus(4).diagnose().stream()
                    .anyMatch(problem -> problem.kind().equals("join"))) {
                break;
            }
        }
        String problems = nodes.annulus(4).diagnose().toString();
        assertTrue(problems.contains(text), problems);
    }

    private void awaitMembers(int count) {
        nodes.until(() -> nodes.ring(3).members().size() == count);
        nodes.awaitAllUp();
    }

    private RingChange join(int i) {
        return new RingChange.Join(nodes.member(i));
    }

    private RingJob commit(RingChange change) {
        nodes.await(nodes.topology(1).add(change));
        return nodes.await(nodes.topology(1).commit(false));
    }

    private List<List<RingChange>> jobs() {
        return nodes.await(nodes.topology(1).jobs()).stream()
                .map(RingJob::changes)
                .toList();
    }

    private void restart(int i) {
        nodes.node(i).kill();
        nodes.node(i).restart();
    }

    private void wipe() {
        nodes.node(4).kill();
        nodes.node(4).wipe();
        nodes.node(4).restart();
    }

    private void pass(int seconds) {
        nodes.world.runFor(Duration.ofSeconds(seconds));
    }
}
