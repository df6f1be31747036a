package io.annulus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Guarantee;
import io.annulus.api.Receipt;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.internal.transfer.PurgedTime;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.message.PurgedRequest;
import io.annulus.spi.repair.StaleCheck;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of its records a node suspects after purges that may not have waited for it. */
class PurgeAbsenceTest extends PurgeFixture {
    @BeforeEach
    void startThree() {
        start();
    }

    @Test
    void horizonFollowsTheOtherClocksAndKnownPurges() {
        node.clock.offsetMillis = 7;
        assertEquals(START + 7 - 100_000, horizon());
        peersPurged(new PurgedTime("ks", START + HOUR));
        learn();
        assertEquals(START + HOUR, horizon());
    }

    @Test
    void longIdlePeriodDoesNotOutlastTheTombstones() {
        start(3, LoneNode.CAUSAL, new TombstoneConfig(200_000, 9_000, HOUR));
        assertEquals(START - 204_500, horizon());
        assertFalse(node.path.age.isOld(tombstone(START - 200_000)));
        assertTrue(node.path.age.isOld(tombstone(START - 200_001)));
    }

    @Test
    void withoutAPurgeNothingIsStale() {
        start(3, LoneNode.CAUSAL, NEVER);
        node.believe(MemberStatus.DOWN, 1, 2);
        node.restartAfter(HOUR);
        assertEquals(StaleCheck.NO_HORIZON, horizon());
        assertFalse(node.path.age.isOld(tombstone(1)));
        assertFalse(isOutdated());
    }

    @ParameterizedTest
    @CsvSource({"10000, 0", "10001, 10001"})
    void hintsAreSafeSinceTheNodeLastSlept(int jumpMillis, int sinceMillis) {

        node.stand(Standing.CLIENT);
        hintHorizon();
        node.self.skewWall(Duration.ofMillis(jumpMillis));
        assertEquals(START + sinceMillis - 100_000, hintHorizon());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT", "JOINING", "AMNESIAC"})
    void purgesWhileItWasNoOwnerDidNotWaitForItsHints(Standing standing) {
        learn();
        node.run(5_000);
        assertEquals(START - 100_000, hintHorizon());
        peersPurged(new PurgedTime("ks", START));
        node.stand(standing);
        node.run(1_000);
        node.stand(Standing.OWNER);
        node.receive(1, new PurgedRequest(1, List.of(new PurgedTime("ks", START + 5))));
        assertEquals(START, hintHorizon());
        node.stand(standing);
        assertEquals(START + 5, hintHorizon());
    }

    @Test
    void purgesAreLearntAgainOnlyAfterAnAbsence() {
        learn();
        node.run(4_000);
        learn();
        assertEquals(1, peers.sent(1, PurgedRequest.class).size());
        node.self.skewWall(Duration.ofSeconds(11));
        learn();
        assertEquals(2, peers.sent(1, PurgedRequest.class).size());
    }

    @Test
    void timeWithoutARingCountsAsAnAbsence() {
        node.on(node.rings::hide);
        node.run(101_000);
        assertTrue(isOutdated());
    }

    @Test
    void nodeThatIsCutOffForTheIdlePeriodIsOutdatedUntilGossipHasRun() {
        node.believe(MemberStatus.DOWN, 1, 2);
        node.suspend(100_000);
        assertFalse(isOutdated());
        assertEquals(List.of(), node.problems("outdated"));
        node.run(1);
        assertTrue(isOutdated());
        assertTrue(status().outdated());
        assertEquals(1, node.problems("outdated").size());
        node.believe(MemberStatus.UP, 1);
        assertTrue(isOutdated());
        node.run(1_999);
        assertTrue(isOutdated());
        node.run(1);
        assertFalse(isOutdated());
        node.believe(MemberStatus.DOWN, 1);
        assertFalse(isOutdated());
    }

    @Test
    void restartedNodeOnlyNeedsTheNewestRing() {
        node.believe(MemberStatus.DOWN, 1, 2);
        node.restartAfter(HOUR);
        node.believe(MemberStatus.UP, 1, 2);
        node.membership.believeInRing(node.id(2), 2);
        assertTrue(isOutdated());
        node.ring(TestRing::next);
        assertFalse(isOutdated());
    }

    @ParameterizedTest
    @CsvSource({"2, DOWN, true", "3, UP, true", "3, DOWN, false"})
    void deadNodeOutsideTheRingMayHaveTheEpochOfAnEarlierCluster(int other, MemberStatus status, boolean isOutdated) {
        start(4, LoneNode.CAUSAL, PERIODS);
        node.ring(ring -> ring.ownedBy(ring.members().subList(0, 3)));
        node.believe(MemberStatus.DOWN, 1, 2, 3);
        node.restartAfter(HOUR);
        node.membership.believeInRing(node.id(other), 29);
        node.believe(MemberStatus.UP, 1);
        node.believe(status, other);
        assertEquals(isOutdated, isOutdated());
    }

    @Test
    void deadJoinerShowsThatTheRingHasMovedOn() {
        start(4, LoneNode.CAUSAL, PERIODS);
        node.ring(ring -> ring.ownedBy(ring.members().subList(0, 3)).copyingTo(ring.members()));
        node.believe(MemberStatus.DOWN, 1, 2, 3);
        node.restartAfter(HOUR);
        node.membership.believeInRing(node.id(3), 29);
        node.believe(MemberStatus.UP, 1, 2);
        assertTrue(isOutdated());
    }

    @ParameterizedTest
    @CsvSource({"4999, 55001, false", "4999, 55002, true", "6000, 59000, false"})
    void lastUseIsStoredTwentyTimesInTheIdlePeriod(int upMillis, int downMillis, boolean wasAway) {
        node.run(upMillis);
        node.believe(MemberStatus.DOWN, 1, 2);
        node.restartAfter(downMillis);
        assertEquals(wasAway, node.path.local.mayHaveBeenAway());
    }

    @Test
    void stoppedNodeNoLongerCountsAsInUse() {
        node.on(node.path.age::close);
        node.run(61_000);
        assertTrue(node.path.local.mayHaveBeenAway());
    }

    @Test
    void membersThatAreDeclaredDeadAreNotMissed() {
        node.believe(MemberStatus.DOWN, 1, 2);
        node.restartAfter(HOUR);
        assertTrue(isOutdated());
        node.rings.ring().dead.addAll(node.members.subList(1, 3));
        node.stand(Standing.OWNER);
        assertFalse(isOutdated());
    }

    @Test
    void closedNodeWithdrawsItsProblem() {
        node.believe(MemberStatus.DOWN, 1, 2);
        node.restartAfter(HOUR);
        assertEquals(1, node.problems("outdated").size());
        node.on(node.replication::close);
        assertEquals(List.of(), node.problems("outdated"));
    }

    @Test
    void idleNodeNoticesThatItWasCutOff() {
        node.believe(MemberStatus.DOWN, 1, 2);
        node.run(1_000);
        node.believe(MemberStatus.UP, 1, 2);
        node.membership.believeInRing(node.id(1), 2);
        assertEquals(
                Guarantee.EVENTUAL,
                node.path
                        .local
                        .eligibility()
                        .checked(new Receipt(Guarantee.ATOMIC, 1, 3, 2, 2, List.of()))
                        .guarantee());
    }

    @Test
    void lookAtTheVeryEndOfThePauseStoresTheLastUse() {
        node.suspend(5_000);
        node.on(node.path.age::close);
        node.suspend(60_000);
        assertFalse(node.path.local.mayHaveBeenAway());
    }

    private void learn() {
        assertEquals(List.of(true), node.results(node.path.age::learnPurges));
    }

    private boolean isOutdated() {
        return node.get(node.path.age::isOutdated);
    }

    private long horizon() {
        return node.get(node.path.age::check).horizonMillis();
    }

    private long hintHorizon() {
        return node.get(() -> node.path.age.checkOfHints(0)).horizonMillis();
    }
}
