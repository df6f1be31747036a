package io.annulus.itests.scenario.consensus;

import static io.annulus.itests.scenario.consensus.LinearizableRings.NAME;
import static io.annulus.itests.scenario.consensus.LinearizableRings.backUpStopped;
import static io.annulus.itests.scenario.consensus.LinearizableRings.formed;
import static io.annulus.itests.scenario.consensus.LinearizableRings.linearizable;
import static io.annulus.itests.scenario.consensus.LinearizableRings.restore;
import static io.annulus.itests.scenario.consensus.LinearizableRings.settle;
import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Lease;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.Token;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.repair.Repairs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease keeps to one valid holder when its key is lost. */
class LeaseBreaksTest {
    private static final String JOB = "job";
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofSeconds(150);
    private static final Duration LONGEST = Duration.ofHours(12);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHolderThatLearnsOfATruncationOrDropLosesItsLeaseAndNobodyWaits(boolean drops) {
        SimulatedRing cluster = formed(linearizable(3).spares(1));
        Lease first = hold(cluster, 4, LONGEST);
        Annulus annulus = cluster.annulus(1);

        if (drops) {
            cluster.await(annulus.dropKeyspace(NAME));
            cluster.await(annulus.reuseKeyspace(NAME));
            cluster.seconds(2);
        } else {
            cluster.await(annulus.truncate(NAME));
        }

        takeOver(cluster, 2, first, Duration.ZERO);
        assertTrue(first.lost().toCompletableFuture().isDone());
    }

    @Test
    void aTruncationDoesNotWaitForANodeThatHasHeldNoLease() {
        SimulatedRing cluster = formed(3);
        hold(cluster, 1, LONGEST);
        cluster.node(3).crash();
        cluster.seconds(5);

        cluster.await(cluster.annulus(1).truncate(NAME, Set.of(cluster.id(3))));

        assertTrue(cluster.acquire(1, "other", SHORT, Duration.ZERO).isPresent());
    }

    @Test
    void aTruncationOutwaitsAHolderThatIsCutOffEvenIfTheOthersRestart() {
        SimulatedRing cluster = formed(3);
        Lease first = hold(cluster, 3, LONG);
        cluster.isolate(3);
        cluster.seconds(5);
        cluster.await(cluster.annulus(1).truncate(NAME, Set.of(cluster.id(3))));
        List.of(1, 2).forEach(node -> cluster.node(node).crash());
        List.of(1, 2).forEach(node -> cluster.node(node).restart());
        cluster.seconds(5);

        assertEquals(Optional.empty(), cluster.acquire(1, JOB, SHORT, Duration.ofSeconds(3)));
        assertTrue(cluster.hasProblem(1, "leases"));
        assertTrue(cluster.acquire(1, "other", LONGEST, Duration.ofSeconds(70)).isPresent());
        assertTrue(first.isValid());
        takeOver(cluster, 1, first, PATIENCE);

        cluster.seconds(2);
        assertFalse(cluster.hasProblem(1, "leases"));
    }

    @Test
    void aHolderThatKeepsRenewingAtRemovedOwnersLapsesBeforeTheNextOneBegins() {
        SimulatedRing cluster = formed(5);
        List<Integer> removed =
                cluster.owners(bytes("lease/" + JOB)).stream().sorted().toList().subList(0, 2);
        int at = cluster.except(removed).get(0);
        Lease first = hold(cluster, removed.get(0), SHORT);
        cluster.world.network().partition(cluster.machines(removed), cluster.machines(cluster.except(removed)));
        cluster.seconds(5);
        cluster.commit(
                at,
                new RingChange.Remove(cluster.id(removed.get(0))),
                new RingChange.Remove(cluster.id(removed.get(1))));
        settle(cluster, at);

        cluster.repairs(at, Repairs::acceptLoss);

        assertTrue(first.isValid());
        takeOver(cluster, at, first, PATIENCE);
    }

    @Test
    void aHolderThatLearnsOfAnAcceptedLossLosesItsLease() {
        SimulatedRing cluster = formed(5);
        List<Integer> owners =
                cluster.owners(bytes("lease/" + JOB)).stream().sorted().toList();
        List<Integer> others = cluster.except(owners);
        cluster.isolate(owners.get(2));
        Lease first = hold(cluster, others.get(0), LONGEST);
        owners.subList(0, 2).forEach(owner -> cluster.node(owner).die());
        cluster.world.network().heal();
        cluster.seconds(8);
        cluster.commit(
                others.get(0),
                new RingChange.Remove(cluster.id(owners.get(0))),
                new RingChange.Remove(cluster.id(owners.get(1))));
        settle(cluster, others.get(0));
        assertEquals(Optional.empty(), cluster.acquire(others.get(1), JOB, SHORT, Duration.ZERO));

        cluster.repairs(others.get(1), Repairs::acceptLoss);

        takeOver(cluster, others.get(1), first, Duration.ZERO);
    }

    @Test
    void acceptingTheLossOfACorruptRangeEndsOnlyItsLeases() {
        SimulatedRing cluster = formed(3);
        Lease first = hold(cluster, 1, LONGEST);
        Lease other = cluster.acquire(1, "other", LONGEST, Duration.ZERO).orElseThrow();
        Token token = Token.of(bytes("lease/" + JOB));
        for (SimulatedNode node : cluster.machines(List.of(1, 2))) {
            node.run(() -> node.storage().integrity().doubts().add(new KeyspaceRange(NAME, token, token)));
        }
        cluster.seconds(1);

        cluster.repairs(1, Repairs::acceptLoss);

        assertFalse(first.isValid());
        assertTrue(other.isValid());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredRingOutwaitsAClientThatItsBackupDoesNotKnow(boolean declaresLatest) {
        SimulatedRing cluster = formed(linearizable(3).spares(2));
        backUpStopped(cluster);
        Lease first = hold(cluster, 4, LONGEST);
        cluster.seconds(30);
        cluster.isolate(4);

        restore(cluster, cluster.founders(), declaresLatest);

        assertTrue(first.isValid());
        takeOver(cluster, 5, first, PATIENCE);
    }

    @Test
    void aClientThatReachesARolledBackRingLosesItsLease() {
        SimulatedRing cluster = formed(linearizable(3).spares(1));
        backUpStopped(cluster);
        Lease first = hold(cluster, 4, LONGEST);

        restore(cluster, cluster.founders(), false);

        takeOver(cluster, 1, first, PATIENCE);
    }

    @Test
    void aRestoredRingWaitsForAMissingMemberUntilAnOperatorSaysThatItIsStopped() {
        SimulatedRing cluster = formed(3);
        int missing = 3;
        backUpStopped(cluster);
        Lease first = hold(cluster, missing, LONGEST);
        cluster.isolate(missing);

        restore(cluster, List.of(1, 2), true);

        assertEquals(Optional.empty(), cluster.acquire(1, JOB, SHORT, Duration.ofMinutes(2)));
        assertTrue(first.isValid() && cluster.hasProblem(1, "leases"));
        cluster.node(missing).stop();
        cluster.repairs(1, Repairs::confirmHoldersStopped);
        takeOver(cluster, 1, first, Duration.ZERO);
    }

    @Test
    void aRecoveredRingGrantsNoLeaseUntilAnOperatorSaysThatTheLostVotersAreStopped() {
        SimulatedRing cluster = formed(3);
        List<Integer> lost = List.of(2, 3);
        Lease first = hold(cluster, lost.get(0), SHORT);
        cluster.isolate(1);
        cluster.seconds(10);
        cluster.recover(1);
        settle(cluster, 1);
        cluster.repairs(1, Repairs::acceptLoss);

        assertEquals(Optional.empty(), cluster.acquire(1, JOB, SHORT, Duration.ofSeconds(80)));
        assertTrue(first.isValid() && cluster.hasProblem(1, "leases"));

        cluster.machines(lost).forEach(SimulatedNode::stop);
        cluster.repairs(1, Repairs::confirmHoldersStopped);
        takeOver(cluster, 1, first, SHORT.multipliedBy(2));
    }

    @Test
    void aConfirmationEndsTheWaitAfterARestore() {
        SimulatedRing cluster = formed(linearizable(3).spares(1));
        backUpStopped(cluster);
        Lease first = hold(cluster, 4, LONGEST);
        restore(cluster, cluster.founders(), true);

        cluster.repairs(1, Repairs::confirmHoldersStopped);

        takeOver(cluster, 1, first, Duration.ofSeconds(3));
    }

    @Test
    void aConfirmationDoesNotSkipAHolderThatIsStillThoughtToBeUp() {
        SimulatedRing cluster = formed(3);
        Lease first = hold(cluster, 3, LONGEST);
        cluster.isolate(3);
        cluster.annulus(1).truncate(NAME, Set.of(cluster.id(3)));
        long epoch = cluster.ring(1).epoch();
        cluster.until(() -> cluster.ring(1).epoch() > epoch);
        cluster.repairs(1, Repairs::confirmHoldersStopped);
        cluster.world.after(
                Duration.ofMillis(300), () -> cluster.world.network().heal());

        takeOver(cluster, 1, first, PATIENCE);
    }

    @Test
    void movingOneDirectoryEndsNoLease() {
        SimulatedRing cluster = formed(3);
        Lease first = hold(cluster, 1, SHORT);
        cluster.node(3).stop();
        assertTrue(cluster.node(3).store().move());
        cluster.node(3).restart();
        cluster.seconds(5);

        assertTrue(cluster.acquire(2, "other", SHORT, Duration.ZERO).isPresent());
        cluster.seconds(90);
        assertTrue(first.isValid());
    }

    private static Lease hold(SimulatedRing cluster, int at, Duration duration) {
        Lease lease = cluster.acquire(at, JOB, duration, Duration.ZERO).orElseThrow();
        lease.keepAlive();
        return lease;
    }

    private static void takeOver(SimulatedRing cluster, int at, Lease first, Duration wait) {
        Lease second = cluster.acquire(at, JOB, SHORT, wait).orElseThrow();
        assertFalse(first.isValid(), "two valid holders");
        assertTrue(second.isValid() && second.token() > first.token());
    }
}
