package io.annulus.testkit.consensus;

import static io.annulus.testkit.consensus.Cluster.hasProblem;
import static io.annulus.testkit.consensus.Cluster.id;
import static io.annulus.testkit.consensus.Cluster.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Lease;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.repair.Repairs;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.Token;
import io.annulus.api.ring.Topology;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
        Cluster cluster = new Cluster(3, 1);
        Lease first = hold(cluster, cluster.clients.get(0), LONGEST);
        Annulus annulus = cluster.members.get(0).annulus().orElseThrow();

        if (drops) {
            cluster.await(annulus.dropKeyspace(Cluster.NAME));
            cluster.await(annulus.reuseKeyspace(Cluster.NAME));
            cluster.seconds(2);
        } else {
            cluster.await(annulus.truncate(Cluster.NAME));
        }

        takeOver(cluster, cluster.members.get(1), first, Duration.ZERO);
        assertTrue(first.lost().toCompletableFuture().isDone());
    }

    @Test
    void aTruncationDoesNotWaitForANodeThatHasHeldNoLease() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        hold(cluster, at, LONGEST);
        cluster.members.get(2).node().crash();
        cluster.seconds(5);

        cluster.await(at.annulus().orElseThrow().truncate(Cluster.NAME));

        assertTrue(cluster.acquire(at, "other", SHORT, Duration.ZERO).isPresent());
    }

    @Test
    void aTruncationOutwaitsAHolderThatIsCutOffEvenIfTheOthersRestart() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        Lease first = hold(cluster, cluster.members.get(2), LONG);
        cluster.world.network().isolate(cluster.members.get(2).node());
        cluster.seconds(5);
        cluster.await(at.annulus().orElseThrow().truncate(Cluster.NAME));
        cluster.members.subList(0, 2).forEach(node -> node.node().crash());
        cluster.members.subList(0, 2).forEach(node -> node.node().restart());
        cluster.seconds(5);

        assertEquals(Optional.empty(), cluster.acquire(at, JOB, SHORT, Duration.ofSeconds(3)));
        assertTrue(hasProblem(at, "leases"));
        assertTrue(cluster.acquire(at, "other", LONGEST, Duration.ofSeconds(70)).isPresent());
        assertTrue(first.isValid());
        takeOver(cluster, at, first, PATIENCE);

        cluster.seconds(2);
        assertFalse(hasProblem(at, "leases"));
    }

    @Test
    void aHolderThatKeepsRenewingAtRemovedOwnersLapsesBeforeTheNextOneBegins() {
        Cluster cluster = new Cluster(5, 0);
        List<SimulatedAnnulus> removed = cluster.owners("lease/" + JOB).subList(0, 2);
        SimulatedAnnulus at = cluster.except(removed).get(0);
        Lease first = hold(cluster, removed.get(0), SHORT);
        cluster.world.network().partition(nodes(removed), nodes(cluster.except(removed)));
        cluster.seconds(5);
        cluster.commit(at, new RingChange.Remove(id(removed.get(0))), new RingChange.Remove(id(removed.get(1))));
        cluster.settle(at);

        cluster.repairs(at, Repairs::acceptLoss);

        assertTrue(first.isValid());
        takeOver(cluster, at, first, PATIENCE);
    }

    @Test
    void aHolderThatLearnsOfAnAcceptedLossLosesItsLease() {
        Cluster cluster = new Cluster(5, 0);
        List<SimulatedAnnulus> owners = cluster.owners("lease/" + JOB);
        List<SimulatedAnnulus> others = cluster.except(owners);
        cluster.world.network().isolate(owners.get(2).node());
        Lease first = hold(cluster, others.get(0), LONGEST);
        owners.subList(0, 2).forEach(owner -> owner.node().die());
        cluster.world.network().heal();
        cluster.seconds(8);
        cluster.commit(
                others.get(0), new RingChange.Remove(id(owners.get(0))), new RingChange.Remove(id(owners.get(1))));
        cluster.settle(others.get(0));
        assertEquals(Optional.empty(), cluster.acquire(others.get(1), JOB, SHORT, Duration.ZERO));

        cluster.repairs(others.get(1), Repairs::acceptLoss);

        takeOver(cluster, others.get(1), first, Duration.ZERO);
    }

    @Test
    void acceptingTheLossOfACorruptRangeEndsOnlyItsLeases() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        Lease first = hold(cluster, at, LONGEST);
        Lease other = cluster.acquire(at, "other", LONGEST, Duration.ZERO).orElseThrow();
        Token token = Token.of(Cluster.bytes("lease/" + JOB));
        for (SimulatedNode node : nodes(cluster.members.subList(0, 2))) {
            node.run(() -> node.storage().integrity().doubts().add(new KeyspaceRange(Cluster.NAME, token, token)));
        }
        cluster.seconds(1);

        cluster.repairs(at, Repairs::acceptLoss);

        assertFalse(first.isValid());
        assertTrue(other.isValid());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredRingOutwaitsAClientThatItsBackupDoesNotKnow(boolean declaresLatest) {
        Cluster cluster = new Cluster(3, 2);
        cluster.backUp();
        Lease first = hold(cluster, cluster.clients.get(0), LONGEST);
        cluster.seconds(30);
        cluster.world.network().isolate(cluster.clients.get(0).node());

        cluster.restore(cluster.members, declaresLatest);

        assertTrue(first.isValid());
        takeOver(cluster, cluster.clients.get(1), first, PATIENCE);
    }

    @Test
    void aClientThatReachesARolledBackRingLosesItsLease() {
        Cluster cluster = new Cluster(3, 1);
        cluster.backUp();
        Lease first = hold(cluster, cluster.clients.get(0), LONGEST);

        cluster.restore(cluster.members, false);

        takeOver(cluster, cluster.members.get(0), first, PATIENCE);
    }

    @Test
    void aRestoredRingWaitsForAMissingMemberUntilAnOperatorSaysThatItIsStopped() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        SimulatedAnnulus missing = cluster.members.get(2);
        cluster.backUp();
        Lease first = hold(cluster, missing, LONGEST);
        cluster.world.network().isolate(missing.node());

        cluster.restore(cluster.members.subList(0, 2), true);

        assertEquals(Optional.empty(), cluster.acquire(at, JOB, SHORT, Duration.ofMinutes(2)));
        assertTrue(first.isValid() && hasProblem(at, "leases"));
        missing.node().stop();
        cluster.repairs(at, Repairs::confirmHoldersStopped);
        takeOver(cluster, at, first, Duration.ZERO);
    }

    @Test
    void aRecoveredRingGrantsNoLeaseUntilAnOperatorSaysThatTheLostVotersAreStopped() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        List<SimulatedAnnulus> lost = cluster.members.subList(1, 3);
        Lease first = hold(cluster, lost.get(0), SHORT);
        cluster.world.network().isolate(at.node());
        cluster.seconds(10);
        Topology topology = at.topology().orElseThrow();
        cluster.await(topology.recover(cluster.await(topology.planRecovery())));
        cluster.settle(at);
        cluster.repairs(at, Repairs::acceptLoss);

        assertEquals(Optional.empty(), cluster.acquire(at, JOB, SHORT, Duration.ofSeconds(80)));
        assertTrue(first.isValid() && hasProblem(at, "leases"));

        nodes(lost).forEach(SimulatedNode::stop);
        cluster.repairs(at, Repairs::confirmHoldersStopped);
        takeOver(cluster, at, first, SHORT.multipliedBy(2));
    }

    @Test
    void aConfirmationEndsTheWaitAfterARestore() {
        Cluster cluster = new Cluster(3, 1);
        SimulatedAnnulus at = cluster.members.get(0);
        cluster.backUp();
        Lease first = hold(cluster, cluster.clients.get(0), LONGEST);
        cluster.restore(cluster.members, true);

        cluster.repairs(at, Repairs::confirmHoldersStopped);

        takeOver(cluster, at, first, Duration.ofSeconds(3));
    }

    @Test
    void aConfirmationDoesNotSkipAHolderThatIsStillThoughtToBeUp() {
        Cluster cluster = new Cluster(3, 0);
        SimulatedAnnulus at = cluster.members.get(0);
        Lease first = hold(cluster, cluster.members.get(2), LONGEST);
        cluster.world.network().isolate(cluster.members.get(2).node());
        at.annulus().orElseThrow().truncate(Cluster.NAME);
        long epoch = Cluster.ring(at).epoch();
        cluster.until(() -> Cluster.ring(at).epoch() > epoch);
        cluster.repairs(at, Repairs::confirmHoldersStopped);
        cluster.world.after(
                Duration.ofMillis(300), () -> cluster.world.network().heal());

        takeOver(cluster, at, first, PATIENCE);
    }

    @Test
    void movingOneDirectoryEndsNoLease() {
        Cluster cluster = new Cluster(3, 0);
        Lease first = hold(cluster, cluster.members.get(0), SHORT);
        cluster.members.get(2).node().stop();
        assertTrue(cluster.members.get(2).node().store().move());
        cluster.members.get(2).node().restart();
        cluster.seconds(5);

        assertTrue(cluster.acquire(cluster.members.get(1), "other", SHORT, Duration.ZERO)
                .isPresent());
        cluster.seconds(90);
        assertTrue(first.isValid());
    }

    private static Lease hold(Cluster cluster, SimulatedAnnulus at, Duration duration) {
        Lease lease = cluster.acquire(at, JOB, duration, Duration.ZERO).orElseThrow();
        lease.keepAlive();
        return lease;
    }

    private static void takeOver(Cluster cluster, SimulatedAnnulus at, Lease first, Duration wait) {
        Lease second = cluster.acquire(at, JOB, SHORT, wait).orElseThrow();
        assertFalse(first.isValid(), "two valid holders");
        assertTrue(second.isValid() && second.token() > first.token());
    }
}
