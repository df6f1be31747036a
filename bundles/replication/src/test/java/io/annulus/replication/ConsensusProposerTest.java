package io.annulus.replication;

import static io.annulus.replication.Cluster.FORMAT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expected;
import io.annulus.api.Guarantee;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteId;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.internal.LeaseKeys;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.metadata.RestoreMark;
import io.annulus.spi.ring.AgreedValues;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rounds that reads and writes take, and which votes count. */
class ConsensusProposerTest extends ConsensusFixture {
    private static final WriteId ID = new WriteId(1, 1, LoneNode.START << 16, 1);

    @Test
    void writeTakesTwoPhasesAndAReadOne() {
        var write = submit(put("a"));
        assertEquals(32, version(write));
        assertEquals(Guarantee.ATOMIC, outcome(write).receipt().guarantee());
        assertEquals(2, outcome(write).receipt().received());
        assertEquals("a", seen(submit(read())));
        node.run(300);
        assertEquals("PAR", steps());
        assertEquals(0, node.path.node.inFlight().count());
        assertEquals(0, stored().expiryMillis());
    }

    @Test
    void readDecidesAValueThatOnlyAMinorityHas() {
        hold(accepted(4, "old"), 1, 2, 3);
        hold(accepted(40, "new"), 2);
        node.believe(MemberStatus.DOWN, 3);
        assertEquals("new", seen(submit(read())));
        assertEquals("RPA", steps());
        assertEquals("new", value());
    }

    @Test
    void readClosesAnOpenRound() {
        hold(accepted(4, "a"), 1, 2, 3);
        hold(promise(8), 1, 2);
        assertEquals("a", seen(submit(read())));
        assertEquals("RPA", steps());
    }

    @Test
    void refusedConditionIsDecidedToo() {
        submit(put("a", Optional.of(Expected.absent()), Optional.empty()));
        var second = submit(put("b", Optional.of(Expected.absent()), Optional.empty()));
        assertTrue(outcome(second).applied().isEmpty());
        assertEquals("a", seen(second));
        assertEquals("PAPA", steps());
    }

    @Test
    void expiryIsDecidedBeforeAReadReportsIt() {
        submit(put("a", 100));
        node.run(99);
        assertEquals("a", seen(submit(read())));
        node.run(1);
        assertEquals("", seen(submit(read())));
        assertEquals("PARRPA", steps());
    }

    @Test
    void roundHoldsFourWritesInTheirOrder() {
        var calls = together(List.of(put("a"), read(), put("b"), put("c"), put("d"), read(), put("e")));
        assertEquals(
                List.of("", "a", "a", "b", "c", "d", "d"),
                calls.stream().map(ConsensusFixture::seen).toList());
        assertEquals(
                List.of(32L, 33L, 34L, 35L, 64L),
                Stream.of(0, 2, 3, 4, 6).map(i -> version(calls.get(i))).toList());
        assertEquals("RPAPA", steps());
        assertEquals(1, stored().recent().entries().size());
    }

    @ParameterizedTest
    @CsvSource({"256, RR", "257, RRR"})
    void roundHoldsALimitedNumberOfCommands(int reads, String expected) {
        together(Collections.nCopies(reads, read()));
        assertEquals(expected, steps());
    }

    @Test
    void loserSkipsRoundsUntilItWins() {
        hold(promise(400), 1, 2, 3);
        var calls = List.of(submit(put("a")), submit(put("b")), submit(put("c")), submit(put("d")), submit(put("e")));
        node.run(1);
        assertEquals(544, version(calls.get(0)));
        assertEquals(576, version(calls.get(4)));
        assertEquals(List.of(250, 250), timeouts("A"));
        assertEquals(List.of(250, 250, 250), timeouts("P"));
    }

    @Test
    void ballotOfALaterEpochWaitsForTheRing() {
        hold(promise(BASE + 4), 1, 2, 3);
        var write = submit(put("a"));
        node.run(20);
        assertFalse(write.isDone());
        node.ring(TestRing::next);
        node.run(200);
        assertTrue(version(write) > BASE + 4);
    }

    @Test
    void refusalLeavesTheOthersTenMilliseconds() {
        hold(promise(400), 1);
        peers.silent.add(3);
        peers.delayMillis.put(2, 5);
        var write = submit(put("a"));
        node.run(300);
        assertEquals(List.of(0, 10, 15), peers.times(1, BallotRequest.class));
        assertEquals(544, version(write));
    }

    @Test
    void slowMajorityIsWaitedFor() {
        peers.silent.add(3);
        peers.delayMillis.put(2, 250);
        var write = submit(put("a"));
        node.run(500);
        assertEquals(32, version(write));
    }

    @Test
    void voteThatIsReadAfterThePhaseDoesNotCount() {
        delay(10);
        submit(put("a"));
        node.suspend(251);
        node.run(1);
        assertEquals("PP", steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"P", "A"})
    void timeoutOfALostStepDoubles(String step) {
        lostRequests = step;
        submit(put("a"));
        node.run(4_000);
        assertEquals(List.of(250, 500, 1_000, 2_000, 2_000), timeouts(step));
    }

    @Test
    void unsentRequestsAreRetriedWithoutATimeout() {
        peers.unconnected.addAll(List.of(2, 3));
        peers.silent.add(1);
        var write = submit(put("a"));
        peers.unconnected.clear();
        node.run(1);
        assertEquals(192, version(write));
    }

    @Test
    void pausesBetweenRoundsGrowTo64Milliseconds() {
        peers.unconnected.addAll(List.of(2, 3));
        submit(read());
        node.run(1_000);
        List<Integer> times = peers.times(1, BallotRequest.class);
        int longest = IntStream.range(1, times.size())
                .map(i -> times.get(i) - times.get(i - 1))
                .max()
                .orElseThrow();
        assertTrue(times.get(2) < 3 && longest > 32 && longest <= 64, times.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "DONE, 2, NOT_ADMITTED",
        "NOT_ADMITTED, 1, NOT_ADMITTED",
        "FAILED, 1, REFUSED",
        "WRONG_EPOCH, 1, REFUSED"
    })
    void onlyTheAdmittedDirectoryVotes(ReplicaStatus status, long storeId, ReplicaAnswer.Outcome expected) {
        peers.silent.add(3);
        peers.answer(
                BallotRequest.class,
                (owner, request) -> owner == 1
                        ? vote(owner, request)
                        : new BallotReply(request.requestId(), status, storeId, 0, new byte[0]));
        var write = submit(put("a"), 100);
        node.run(100);
        Receipt receipt = assertFails(
                        UnavailableException.class, "No majority of the key's owners agreed within 100 ms", write)
                .receipt();
        assertEquals(
                Set.of(ReplicaAnswer.Outcome.ACKNOWLEDGED, expected, ReplicaAnswer.Outcome.UNKNOWN),
                Set.copyOf(
                        receipt.replicas().stream().map(ReplicaAnswer::outcome).toList()));
        assertEquals(
                status == ReplicaStatus.WRONG_EPOCH,
                node.rings.asked.contains(node.members.get(2).endpoint()));
    }

    @Test
    void stateOfAnOwnerThatDoesNotVoteIsIgnored() {
        delay(1);
        peers.delayMillis.remove(3);
        peers.answer(
                BallotRequest.class,
                (owner, request) -> owner < 3
                        ? vote(owner, request)
                        : new BallotReply(
                                request.requestId(),
                                ReplicaStatus.NOT_ADMITTED,
                                1,
                                0,
                                FORMAT.encode(accepted(4, "purged"))));
        var call = submit(read());
        node.run(1);
        assertEquals("", seen(call));
    }

    @Test
    void corruptStateFailsOnlyItsRound() {
        peers.answer(
                BallotRequest.class,
                (owner, request) -> new BallotReply(request.requestId(), ReplicaStatus.DONE, 1, 0, new byte[3]));
        submit(put("a"));
        peers.answer(BallotRequest.class, this::vote);
        node.run(1);
        assertEquals("PPA", steps());
    }

    @Test
    void movingKeyNeedsAMajorityOfBothSets() {
        node.ring(ring -> ring.copyingTo(node.members.subList(3, 6)));
        peers.silent.addAll(List.of(4, 5));
        var write = submit(put("a"));
        assertEquals("P", steps());
        peers.silent.remove(4);
        node.run(251);
        assertTrue(version(write) > BASE);
    }

    @Test
    void roundDoesNotOutlastItsRing() {
        delay(10);
        var write = submit(put("a"));
        node.ring(TestRing::next);
        node.run(31);
        assertEquals("PPA", steps());
        assertTrue(version(write) > BASE);
    }

    @Test
    void retryRecognizesItsWriteBelowLaterOnes() {
        lostReplies = "A";
        var write = submit(put("a"));
        overwrite(15);
        lostReplies = "";
        node.run(260);
        assertEquals(32, version(write));
        assertEquals("other", value());
    }

    @Test
    void retryWhoseWriteIsHiddenIsUnknown() {
        lostReplies = "A";
        var write = submit(put("a"));
        overwrite(16);
        lostReplies = "";
        node.run(260);
        assertFails(OutcomeUnknownException.class, "16 later writes", write);
        assertEquals("other", value());
    }

    @Test
    void writeIdIsAppliedOnce() {
        submit(named("a", ID));
        submit(named("b", new WriteId(1, 2, ID.timestamp(), 1)));
        assertEquals(32, version(submit(named("a", ID))));
        assertEquals(32, version(submit(KeyCommand.read(KEY, Optional.of(ID)))));
        assertEquals("b", value());
        overwrite(16);
        var hidden = submit(named("a", ID));
        node.run(1);
        assertFails(OutcomeUnknownException.class, "16 later writes", hidden);
    }

    @Test
    void unusableWriteIdsAreRefused() {
        assertFails(UnavailableException.class, "checked its clock", submit(named("a", new WriteId(1, 1, 0, 1))));
        assertFails(OutcomeUnknownException.class, "has expired", submit(named("a", new WriteId(1, 1, 1, 1))));
        assertEquals("", steps());
    }

    @Test
    void proposedWriteIsNeverReportedAsNotApplied() {
        node.run(7);
        lostReplies = "A";
        var write = submit(put("a"), 600);
        node.believe(MemberStatus.DOWN, 2, 3);
        node.run(600);
        assertFails(
                OutcomeUnknownException.class,
                "waited 600 ms. The write may have been applied. Read the key, or retry",
                write);
        assertEquals("PA", steps());
    }

    @Test
    void writeThatTimedOutIsNotProposed() {
        delay(100);
        var write = submit(put("a"), 50);
        node.run(300);
        assertFails(UnavailableException.class, "not applied", write);
        assertTrue(stored().value().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"199, Earlier operations", "200, No majority"})
    void timeoutNamesWhatTookItsSecondHalf(int timeoutMillis, String reason) {
        delay(100);
        submit(read());
        lostRequests = "P";
        var write = submit(put("a"), timeoutMillis);
        node.run(200);
        assertFails(UnavailableException.class, reason, write);
    }

    @Test
    void commandThatCannotSucceedSendsNothing() {
        node.clock.isWrong = true;
        assertFails(UnavailableException.class, "clock differs", submit(put("a")));
        node.believe(MemberStatus.DOWN, 2, 3);
        assertFails(UnavailableException.class, "too few are reachable", submit(put("a")));
        node.ring(ring -> ring.agreeing(allLost()));
        assertFails(UnavailableException.class, "are in doubt", submit(put("a")));
        assertEquals("", steps());
    }

    @Test
    void uncheckedClockIsWaitedFor() {
        node.clock.isUndecided = true;
        submit(put("a"));
        node.run(10);
        assertEquals("", steps());
        node.clock.isUndecided = false;
        node.run(64);
        assertEquals("a", value());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void stopEndsTheRoundOrThePause(int delayMillis) {
        delay(delayMillis);
        hold(promise(delayMillis == 0 ? 400 : 0), 1, 2, 3);
        var write = submit(put("a"));
        node.on(node.path.node::close);
        assertEquals(0, node.path.node.inFlight().count());
        node.run(300);
        assertFails(UnavailableException.class, "stopping", write);
        assertEquals("P", steps());
    }

    @Test
    void leaseGetsAToken() {
        submit(KeyCommand.ofLease(LeaseKeys.reserved("job"), 0, Optional.of(claim(Long.MIN_VALUE, 1))));

        assertArrayEquals(
                claim((1L << 62) + stored().timestamp(), 1), stored().value().orElseThrow());
    }

    @Test
    void refusedPhaseDoesNotTimeOutLater() {
        hold(promise(400), 1);
        peers.silent.add(3);
        lostRequests = "A";
        submit(put("a"));
        node.run(259);
        assertEquals("PPA", steps());
    }

    @Test
    void aUsersWriteThatWasDelayedUntilARestoreIsRefused() {
        node.ring(ring -> ring.agreeing(new RestoreMark("backup", 0, 0, 0).addTo(AgreedValues.NONE, "ks")));

        assertFails(UnavailableException.class, "being restored", submit(put("a")));
        assertEquals("", steps());
    }

    private static KeyCommand named(String value, WriteId id) {
        return put(value, Optional.empty(), Optional.of(id));
    }
}
