package io.annulus.itests.scenario.ring;

import static io.annulus.itests.scenario.UnitRing.unitRing;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.rig.sim.SimulatedRing;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes with {@code join = auto} and no keyspace file, beside three members. */
class AutomaticJoinTest {

    private SimulatedRing nodes = unitRing(46, 3).start();

    @Test
    void nodesThatStartTogetherJoinInOneJobWithTheKeyspacesOfTheMembers() {
        nodes.all().forEach(i -> nodes.edit(i, "annulus.keyspace-default/timeoutMillis=1234"));
        nodes.awaitSteady();
        nodes.put(1, "key", "value", WriteOptions.acks(2));
        addAutomatic(4, 1);
        nodes.seconds(2);
        addAutomatic(5, 1);
        addAutomatic(6, 0);
        nodes.add();

        awaitMembers(5);
        assertEquals(List.of(List.of(nodes.joining(4), nodes.joining(5))), jobs());
        assertEquals("value", nodes.get(5, "key"));
        assertEquals(nodes.keyspace(1).settings(), nodes.keyspace(5).settings());
        assertEquals(List.of(), nodes.annulus(6).diagnose());
    }

    @Test
    void aNodeThatKeepsRestartingHoldsUpNobody() {
        addAutomatic(4, 1);
        addAutomatic(5, 1);
        for (int round = 0; round < 7; round++) {
            nodes.seconds(3);
            restart(5);
        }
        assertEquals(List.of(List.of(nodes.joining(4))), jobs());
    }

    @Test
    void anOpenPlanOnAnyNodeGoesFirst() {
        nodes.await(nodes.topology(3).add(new RingChange.Reweigh(nodes.id(1), 2, "r1")));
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
        nodes.commitUnforced(new RingChange.Leave(nodes.id(4)));
        assertStaysOut();

        nodes.loseDisk(4);
        awaitMembers(4);
    }

    @Test
    void aNodeThatWasRemovedWhileAmnesiacStaysOut() {
        addAutomatic(4, 1);
        awaitMembers(4);
        nodes.loseDisk(4);
        nodes.awaitSteady();
        nodes.commitUnforced(new RingChange.Remove(nodes.id(4)));
        assertStaysOut();
        assertArrayEquals(
                new byte[] {1},
                nodes.node(4).storage().system().read("was-member").orElseThrow());
    }

    @Test
    void aNodeThatNeverHeardOfItsCancelledJobStaysOut() {
        addAutomatic(4, 1);
        nodes.seconds(2);
        nodes.node(4).kill();
        nodes.await(
                nodes.topology(1).cancel(nodes.commitUnforced(nodes.joining(4)).id()));
        nodes.seconds(2);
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
    void aSoleOwnerOnACopiedDirectorySaysWhatLetsNodesJoin() {
        nodes = unitRing(46, 1).start();
        nodes.put(1, "key", "value", WriteOptions.acks(1));
        nodes.stop(1);
        assertTrue(nodes.node(1).store().move());
        nodes.start(1);
        nodes.addSpares(2);
        addAutomatic(4, 1);
        awaitProblem("n1 runs on a copied data directory");
        assertTrue(nodes.problems(1, "join").toString().contains("create the file 'latest'"));

        nodes.stop(4);
        nodes.seconds(10);
        assertEquals(List.of(), nodes.problems(1, "join"));

        nodes.stop(1);
        nodes.node(1).store().declareLatest();
        nodes.start(1, 4);
        awaitMembers(2);
        assertEquals("value", nodes.get(4, "key"));
    }

    @Test
    void aCopyFromBeforeTheRingGrewDoesNotForkIt() {
        nodes = unitRing(46, 1).start();
        nodes.stop(1);
        nodes.node(1).store().backUp();
        nodes.start(1);
        nodes.grow();
        nodes.grow();
        long grownEpoch = nodes.ring(3).epoch();
        nodes.stop(1, 2, 3);
        assertTrue(nodes.node(1).restore());
        nodes.start(1);
        addAutomatic(4, 1);
        nodes.seconds(30);
        assertEquals(1, nodes.ring(1).members().size());

        nodes.node(2).restart();
        nodes.node(3).restart();
        nodes.untilAll("the grown ring", i -> nodes.ring(i).epoch() >= grownEpoch);
        assertEquals(Standing.AMNESIAC, nodes.standing(1));
    }

    @Test
    void anAmnesiacLeaderHoldsUpNoJoin() {
        nodes.loseDisk(1);
        nodes.awaitSteady();
        addAutomatic(4, 1);

        awaitMembers(4);
        assertEquals(Standing.AMNESIAC, nodes.standing(1));
    }

    private void addAutomatic(int i, int weight) {
        nodes.add(weight, IntStream.of(1, 2, 3));
        nodes.edit(i, "join=auto", "join.settle.seconds=4");
    }

    private void assertStaysOut() {
        awaitProblem("has left the ring");
        List<List<RingChange>> before = jobs();
        restart(4);
        nodes.seconds(12);
        assertEquals(before, jobs());
        awaitProblem("has left the ring");
    }

    private void awaitProblem(String text) {
        for (int second = 0; second < 40; second++) {
            nodes.seconds(1);
            if (nodes.hasProblem(4, "join")) {
                break;
            }
        }
        String problems = nodes.annulus(4).diagnose().toString();
        assertTrue(problems.contains(text), problems);
    }

    private void awaitMembers(int count) {
        nodes.until(() -> nodes.ring(3).members().size() == count);
        nodes.awaitSteady();
    }

    private List<List<RingChange>> jobs() {
        return nodes.jobs().stream().map(RingJob::changes).toList();
    }

    private void restart(int i) {
        nodes.node(i).kill();
        nodes.node(i).restart();
    }
}
