package io.annulus.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingJob.State;
import io.annulus.api.ring.RingPlan;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.ring.state.EvenRing;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.Movement.Phase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class NodeRingTest {

    private final long seed = Seeds.seed();

    private static RingJob join(MovingCluster cluster, int at, int joining) {
        cluster.await(cluster.at(at).topology().add(new RingChange.Join(cluster.member(joining))));
        return cluster.await(cluster.at(at).topology().commit(false));
    }

    private static RingJob job(MovingCluster cluster, long id) {
        return cluster.await(cluster.at(1).topology().jobs()).stream()
                .filter(job -> job.id() == id)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void joiningEndsWithTheNewMemberAsOwner() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);

        RingJob begun = join(cluster, 4, 4);

        assertEquals(State.COPYING, begun.state());
        assertTrue(cluster.comesToRestWith(1, 2, 3, 4));
        assertEquals(State.DONE, job(cluster, begun.id()).state());
    }

    @Test
    void changesCommittedAtOnceAreBothMade() {
        MovingCluster cluster = new MovingCluster(seed, 3, 2);
        cluster.await(cluster.at(4).topology().add(new RingChange.Join(cluster.member(4))));
        cluster.await(cluster.at(5).topology().add(new RingChange.Join(cluster.member(5))));

        cluster.at(4).topology().commit(false);
        cluster.at(5).topology().commit(false);

        assertTrue(cluster.comesToRestWith(1, 2, 3, 4, 5));
    }

    @Test
    void nothingSwitchesBeforeAllIsCopied() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        cluster.lacking.add(cluster.nodes.get(3));
        long id = join(cluster, 1, 4).id();

        cluster.world.runFor(Duration.ofSeconds(30));

        assertEquals(
                Phase.COPYING,
                Movement.of(cluster.ring(cluster.nodes.get(0)).orElseThrow())
                        .orElseThrow()
                        .phase());
        RingJob job = job(cluster, id);
        assertEquals("n4 is streaming 'k'", job.explanation());
        assertEquals(4, job.progress().size());
        cluster.lacking.clear();
        assertTrue(cluster.comesToRestWith(1, 2, 3, 4));
    }

    @Test
    void memberThatGetsAnotherWeightIsAskedOnce() {
        MovingCluster cluster = new MovingCluster(seed, 4, 0);
        cluster.lacking.addAll(cluster.nodes);
        cluster.await(cluster.at(1).topology().add(new RingChange.Reweigh(new NodeId("n1"), 300, "r1")));
        long id = cluster.await(cluster.at(1).topology().commit(false)).id();

        cluster.world.runFor(Duration.ofSeconds(5));

        RingJob job = job(cluster, id);
        assertEquals(State.COPYING, job.state());
        assertEquals(
                List.of("n1", "n2", "n3", "n4"),
                job.progress().stream().map(progress -> progress.node().name()).toList());
    }

    @Test
    void cancelledJobLeavesTheRingAsItWas() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        cluster.lacking.add(cluster.nodes.get(3));
        long id = join(cluster, 1, 4).id();

        RingJob job = cluster.await(cluster.at(2).topology().cancel(id));

        assertEquals(State.CANCELLED, job.state());
        assertTrue(cluster.comesToRestWith(1, 2, 3));
        assertThrows(
                IllegalStateException.class,
                () -> cluster.await(cluster.at(2).topology().cancel(id)));
    }

    @Test
    void cancelledJobTakesWithItWhatCountedOnIt() {
        MovingCluster cluster = new MovingCluster(seed, 3, 2);
        cluster.lacking.add(cluster.nodes.get(3));
        long id = join(cluster, 1, 4).id();
        join(cluster, 2, 5);
        cluster.await(cluster.at(1).topology().add(new RingChange.Leave(new NodeId("n3"))));
        cluster.await(cluster.at(1).topology().commit(false));

        cluster.await(cluster.at(1).topology().cancel(id));

        assertTrue(cluster.comesToRestWith(1, 2, 3, 5));
    }

    @Test
    void pausedJobGoesOnWhenItIsLetTo() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        cluster.lacking.add(cluster.nodes.get(3));
        long id = join(cluster, 1, 4).id();
        assertEquals(
                State.PAUSED,
                cluster.await(cluster.at(3).topology().pause(id, true)).state());
        cluster.lacking.clear();
        cluster.world.runFor(Duration.ofSeconds(20));
        assertEquals(State.PAUSED, job(cluster, id).state());

        cluster.await(cluster.at(3).topology().pause(id, false));

        assertTrue(cluster.comesToRestWith(1, 2, 3, 4));
    }

    /** It may still be read from by somebody who is as much behind as it is. */
    @Test
    void formerOwnerThatIsDownHoldsUpTheEndUntilItIsReplaced() {
        MovingCluster cluster = new MovingCluster(seed, 3, 2);
        cluster.lacking.add(cluster.nodes.get(3));
        long id = join(cluster, 1, 4).id();
        cluster.nodes.get(2).crash();
        cluster.lacking.clear();
        cluster.world.runFor(Duration.ofSeconds(30));
        assertEquals(State.FINISHING, job(cluster, id).state());
        assertTrue(job(cluster, id).explanation().contains("start [n3]"), job(cluster, id)::explanation);

        RingPlan plan = cluster.await(
                cluster.at(1).topology().add(new RingChange.Replace(new NodeId("n3"), cluster.member(5))));
        assertFalse(plan.warnings().isEmpty());
        cluster.await(cluster.at(1).topology().commit(false));

        assertTrue(cluster.comesToRestWith(1, 2, 4, 5));
    }

    /** It was dead before the job that waits for it began. */
    @Test
    void deadMemberIsRemovedWhereNobodyReplacesIt() {
        MovingCluster cluster = new MovingCluster(seed, 4, 1);
        cluster.nodes.get(1).crash();
        long id = join(cluster, 1, 5).id();
        cluster.world.runFor(Duration.ofSeconds(30));
        assertEquals(State.FINISHING, job(cluster, id).state());

        cluster.await(cluster.at(1).topology().add(new RingChange.Remove(new NodeId("n2"))));
        cluster.await(cluster.at(1).topology().commit(false));

        assertTrue(cluster.comesToRestWith(1, 3, 4, 5));
    }

    @Test
    void memberThatDiesWhileItLeavesIsWaitedForNoMoreOnceItIsRemoved() {
        MovingCluster cluster = new MovingCluster(seed, 4, 1);
        cluster.lacking.add(cluster.nodes.get(0));
        cluster.await(cluster.at(1).topology().add(new RingChange.Leave(new NodeId("n2"))));
        long id = cluster.await(cluster.at(1).topology().commit(false)).id();
        cluster.nodes.get(1).crash();
        cluster.lacking.clear();
        cluster.world.runFor(Duration.ofSeconds(30));
        assertEquals(State.FINISHING, job(cluster, id).state());
        IllegalStateException refusal = assertThrows(
                IllegalStateException.class,
                () -> cluster.await(
                        cluster.at(1).topology().add(new RingChange.Replace(new NodeId("n2"), cluster.member(5)))));
        assertTrue(refusal.getMessage().contains("kv:remove n2"), refusal.getMessage());

        cluster.await(cluster.at(1).topology().add(new RingChange.Remove(new NodeId("n2"))));
        cluster.await(cluster.at(1).topology().commit(false));

        assertTrue(cluster.comesToRestWith(1, 3, 4));
    }

    @Test
    void jobOfANewOwnerThatDiesBeginsAnewOnceThatIsRemoved() {
        MovingCluster cluster = new MovingCluster(seed, 3, 2);
        cluster.lacking.add(cluster.nodes.get(3));
        cluster.await(cluster.at(1).topology().add(new RingChange.Join(cluster.member(4))));
        cluster.await(cluster.at(1).topology().add(new RingChange.Join(cluster.member(5))));
        long id = cluster.await(cluster.at(1).topology().commit(false)).id();
        cluster.nodes.get(3).crash();

        cluster.await(cluster.at(2).topology().add(new RingChange.Remove(new NodeId("n4"))));
        cluster.await(cluster.at(2).topology().commit(false));

        assertTrue(cluster.comesToRestWith(1, 2, 3, 5));
        assertEquals(State.CANCELLED, job(cluster, id).state());
    }

    @Test
    void nodeThatLostItsDiskTakesItsOwnPlace() {
        MovingCluster cluster = new MovingCluster(seed, 3, 0);
        wipe(cluster, 2);
        cluster.world.runFor(Duration.ofSeconds(5));
        assertEquals(Standing.AMNESIAC, cluster.at(2).service().state().standing());

        RingChange readmission = new RingChange.Replace(new NodeId("n2"), cluster.member(2));
        cluster.await(cluster.at(1).topology().add(readmission));
        RuntimeException again = assertThrows(
                RuntimeException.class,
                () -> cluster.await(cluster.at(1).topology().add(readmission)));
        assertTrue(again.getMessage().contains("is already planned"), again::toString);
        cluster.await(cluster.at(1).topology().commit(false));
        assertTrue(cluster.world.runUntil(
                () -> cluster.at(2).service().state().standing() == Standing.JOINING, MovingCluster.LIMIT));

        assertTrue(cluster.comesToRestWith(1, 2, 3));
        assertEquals(Standing.OWNER, cluster.at(2).service().state().standing());
    }

    @Test
    void nodeThatLostItsDiskTakesItsOwnPlaceByItselfAfterAWhile() {
        MovingCluster cluster = new MovingCluster(seed, 3, 0);
        cluster.readmitSeconds = 20;
        wipe(cluster, 2);
        cluster.world.runFor(Duration.ofSeconds(15));
        Standing meanwhile = cluster.at(2).service().state().standing();

        cluster.world.runFor(Duration.ofSeconds(20));

        assertEquals(Standing.AMNESIAC, meanwhile);
        assertEquals(Standing.OWNER, cluster.at(2).service().state().standing());
        assertTrue(cluster.restsWith(1, 2, 3));
    }

    /** Each would wait for what the other one has lost. */
    @Test
    void whereTwoLostTheirDisksPeopleDecide() {
        MovingCluster cluster = new MovingCluster(seed, 3, 0);
        cluster.readmitSeconds = 5;
        wipe(cluster, 2);
        wipe(cluster, 3);

        cluster.world.runFor(Duration.ofSeconds(60));

        assertEquals(Standing.AMNESIAC, cluster.at(2).service().state().standing());
        assertEquals(Standing.AMNESIAC, cluster.at(3).service().state().standing());
    }

    /** The first one may need what the second one's directory held, which may have been out of place alone. */
    @Test
    void whoLosesItsDiskWhileAnotherIsReadmittedWaits() {
        MovingCluster cluster = new MovingCluster(seed, 5, 0);
        cluster.readmitSeconds = 5;
        cluster.lacking.add(cluster.nodes.get(1));
        wipe(cluster, 2);
        cluster.world.runFor(Duration.ofSeconds(20));
        Standing second = cluster.at(2).service().state().standing();
        wipe(cluster, 3);
        cluster.world.runFor(Duration.ofSeconds(60));
        Standing third = cluster.at(3).service().state().standing();
        EvenRing meanwhile = (EvenRing) cluster.ring(cluster.nodes.get(0)).orElseThrow();
        cluster.lacking.clear();

        assertEquals(Standing.JOINING, second);
        assertEquals(Standing.AMNESIAC, third);
        assertEquals(1, meanwhile.value().dead().size());
        assertTrue(cluster.world.runUntil(
                () -> cluster.at(3).service().state().standing() == Standing.OWNER, MovingCluster.LIMIT));
    }

    private static void wipe(MovingCluster cluster, int i) {
        cluster.nodes.get(i - 1).crash();
        cluster.nodes.get(i - 1).wipe();
        cluster.nodes.get(i - 1).restart();
    }

    /** Its leader alone knows the agreed ring, and cannot store it for a while. */
    @Test
    void fullDiskOfTheProposerDelaysTheChangeAndNoMore() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        cluster.await(cluster.at(1).topology().add(new RingChange.Join(cluster.member(4))));
        cluster.nodes.get(0).disk().setFull(true);
        CompletionStage<RingJob> commit = cluster.at(1).topology().commit(false);
        cluster.world.runFor(Duration.ofSeconds(5));

        cluster.nodes.get(0).disk().setFull(false);

        assertEquals(State.COPYING, cluster.await(commit).state());
        assertTrue(cluster.comesToRestWith(1, 2, 3, 4));
    }

    @Test
    void planThatHasBecomeNonsenseCanBeDropped() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        RingChange replace = new RingChange.Replace(cluster.member(3).node(), cluster.member(4));
        cluster.await(cluster.at(1).topology().add(replace));
        join(cluster, 2, 4);
        assertTrue(cluster.comesToRestWith(1, 2, 3, 4));

        IllegalStateException outdated = assertThrows(
                IllegalStateException.class,
                () -> cluster.await(cluster.at(1).topology().plan()));
        assertTrue(outdated.getMessage().contains("kv:plan --discard"), outdated.getMessage());
        assertEquals(
                List.of(replace),
                cluster.await(cluster.at(1).topology().discard()).changes());

        assertEquals(List.of(), cluster.await(cluster.at(1).topology().plan()).changes());
    }

    @Test
    void withoutAMajorityNothingIsAgreedOnAndTheErrorSaysWhoIsMissing() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);
        cluster.nodes.get(1).crash();
        cluster.nodes.get(2).crash();

        IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> join(cluster, 1, 4));

        assertTrue(refusal.getMessage().contains("n2") && refusal.getMessage().contains("n3"), refusal.getMessage());
    }

    @Test
    void planThatLeavesTooFewRacksIsRefusedUnlessItIsAccepted() {
        MovingCluster cluster = new MovingCluster(seed, 3, 0);
        RingPlan plan = cluster.await(cluster.at(1).topology().add(new RingChange.Leave(new NodeId("n3"))));
        assertEquals(1, plan.refusals().size());
        assertThrows(
                IllegalStateException.class,
                () -> cluster.await(cluster.at(1).topology().commit(false)));

        cluster.await(cluster.at(1).topology().commit(true));

        assertTrue(cluster.comesToRestWith(1, 2));
        assertEquals(List.of(), cluster.await(cluster.at(1).topology().plan()).changes());
    }

    @Test
    void moreCopiesThanMembersAreRefusedAndOneMoreIsToBeSent() {
        MovingCluster cluster = new MovingCluster(seed, 4, 0);
        RingPlan plan =
                cluster.await(cluster.at(1).topology().add(new RingChange.Alter(new KeyspaceQuorum("k", 9, 5, 5))));
        assertEquals(
                List.of("only 4 members would own data, too few for the 9 replicas of keyspace 'k'"), plan.refusals());
        cluster.await(cluster.at(1).topology().discard());

        plan = cluster.await(cluster.at(1).topology().add(new RingChange.Alter(new KeyspaceQuorum("k", 4, 3, 3))));

        assertEquals(List.of(), plan.refusals());
        assertEquals(0.25, plan.movedFraction(), 0.001);
    }

    @Test
    void nonsenseIsRefusedWithItsReason() {
        MovingCluster cluster = new MovingCluster(seed, 3, 1);

        for (RingChange change : List.of(
                new RingChange.Join(cluster.member(2)),
                new RingChange.Leave(new NodeId("n4")),
                new RingChange.Replace(new NodeId("n4"), cluster.member(4)),
                new RingChange.Reweigh(new NodeId("n1"), 1001, "r1"),
                new RingChange.Reweigh(new NodeId("n1"), 1, " "))) {
            IllegalStateException refusal = assertThrows(
                    IllegalStateException.class,
                    () -> cluster.await(cluster.at(1).topology().add(change)));
            assertTrue(refusal.getCause() instanceof IllegalArgumentException, refusal.toString());
        }
        assertEquals(List.of(), cluster.await(cluster.at(1).topology().plan()).changes());
    }
}
