package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.OverloadedException;
import io.annulus.api.UnavailableException;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.replication.consensus.cas.KeyFunction;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import io.annulus.spi.message.BallotRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Functions that run between the two phases of a round. */
class ConsensusUpdateTest extends ConsensusFixture {
    private final List<String> inputs = new ArrayList<>();
    private int released;

    @Test
    void updatesOfARoundChainAndGetVersionsBelowTheBallot() {
        submit(put("-"));
        var calls = together(List.of(append("a", 0), append("", 0), append("b", 0), put("c"), append("d", 0)));
        assertEquals(List.of("-", "-a", "-a", "c"), inputs);
        assertEquals(
                List.of(95L, 96L, 97L, 128L),
                Stream.of(0, 2, 3, 4).map(i -> version(calls.get(i))).toList());
        assertTrue(outcome(calls.get(1)).applied().isEmpty());
        assertEquals("-ab", seen(calls.get(3)));
        assertEquals(4, released);
        assertEquals(1, stored().recent().entries().size());
    }

    @Test
    void keyThatMayHaveBeenPurgedTakesOneUpdateFirst() {
        together(List.of(append("a", 0), append("b", 0)));
        assertEquals("RPAPA", steps());
        assertEquals("ab", value());
    }

    @Test
    void versionsStayAboveTheStoredOne() {
        hold(accepted(60, new KeyValue(Optional.of(bytes("-")), BASE + 63, 1, 0, RecentWrites.NONE)), 1, 2, 3);
        var calls = together(List.of(append("a", 0), append("b", 0)));
        assertEquals(
                List.of(64L, 96L), calls.stream().map(ConsensusFixture::version).toList());
    }

    @ParameterizedTest
    @CsvSource({"64, 0, PA", "65, 0, PAPA", "2, 24, PA", "2, 25, PAPA"})
    void roundLimitsItsCalls(int updates, int callMillis, String expected) {
        submit(put(""));
        together(Collections.nCopies(updates, append("a", callMillis)));
        node.run(500);
        assertEquals("PAR" + expected, steps());
        assertEquals("a".repeat(updates), value());
    }

    @Test
    void slowFunctionGivesUpItsTurnAndKeepsItsResult() {
        submit(append("a", 300));
        node.run(300);
        assertEquals(List.of(0, 200, 300, 300), peers.times(1, BallotRequest.class));
        assertEquals(List.of(250, 600), timeouts("P"));
        assertEquals(List.of(""), inputs);
        assertEquals("a", value());
    }

    @Test
    void nextTurnAllowsForTheLastWaitAndCall() {
        delay(60);
        submit(append("a", 100));
        submit(append("b", 0));
        node.run(400);
        assertEquals(List.of(250, 320), timeouts("P"));
    }

    @Test
    void functionRunsAgainIfTheKeyHasChanged() {
        submit(append("a", 300));
        node.run(250);
        submit(put("b"));
        node.run(400);
        assertEquals(List.of("", "b"), inputs);
        assertEquals("ba", value());
    }

    @Test
    void lostReplyDoesNotApplyItTwice() {
        lostReplies = "A";
        var update = submit(append("a", 0));
        overwrite(1);
        lostReplies = "";
        node.run(260);
        assertEquals(32, version(update));
        assertEquals(List.of(""), inputs);
        assertEquals("other", value());
    }

    @Test
    void hiddenProposalIsUnknown() {
        lostReplies = "A";
        var update = submit(append("a", 0));
        overwrite(16);
        lostReplies = "";
        node.run(260);
        assertFails(OutcomeUnknownException.class, "16 later writes", update);
    }

    @Test
    void lostProposalIsRuledOutBeforeTheNextCall() {
        lostRequests = "A";
        submit(append("a", 0));
        overwrite(1);
        lostRequests = "";
        node.run(260);
        assertEquals("PAPPAPA", steps());
        assertEquals("othera", value());
    }

    @Test
    void readsAreServedWhileAFunctionRuns() {
        submit(put("-"));
        submit(append("a", 100));
        var write = submit(put("b"));
        var call = submit(read());
        node.run(50);
        assertEquals("-", seen(call));
        assertFalse(write.isDone());
        assertEquals("PAPR", steps());
    }

    @Test
    void readIsNotServedBesideAnotherOpenRound() {
        submit(append("a", 100));
        hold(promise(400), 1, 2, 3);
        var call = submit(read());
        node.run(50);
        assertFalse(call.isDone());
    }

    @Test
    void readThatIsOvertakenByTheProposalReturnsItsValue() {
        delay(8);
        submit(append("a", 15));
        var call = submit(read());
        node.run(50);
        assertEquals("a", seen(call));
    }

    @Test
    void promisesLapseWithTheirRing() {
        submit(append("a", 5));
        node.ring(TestRing::next);
        node.run(10);
        assertEquals("PPA", steps());
    }

    @ParameterizedTest
    @CsvSource({"2000, PA", "2001, PPA"})
    void promisesLapseInALongSuspension(int millis, String expected) {
        submit(append("a", 5));
        node.suspend(millis);
        node.run(5);
        assertEquals(expected, steps());
    }

    @Test
    void blockedFunctionTimesOutAndFreesTheKey() {
        var update = submit(append("a", 9_000), 300);
        node.run(300);
        assertFails(OverloadedException.class, "did not return in time", update);
        assertEquals(0, node.path.node.inFlight().count());
    }

    @Test
    void timeoutTellsWhetherItWasProposed() {
        lostRequests = "P";
        var unproposed = submit(append("a", 0), 100);
        node.run(300);
        assertFails(UnavailableException.class, "No majority", unproposed);
        lostRequests = "A";
        var proposed = submit(append("a", 0), 100);
        node.run(100);
        assertFails(OutcomeUnknownException.class, "Read the key.", proposed);
    }

    @ParameterizedTest
    @CsvSource({"198, a", "200, ab"})
    void updateWithTooLittleTimeLeftIsNotCalled(int timeoutMillis, String expected) {
        submit(append("a", 100));
        var late = submit(append("b", 0), timeoutMillis);
        node.run(200);
        assertEquals(expected, value());
        if (expected.equals("a")) {
            assertFails(OverloadedException.class, "kept the key busy", late);
        }
    }

    @Test
    void oneLongWaitDoesNotStarveTheNextUpdate() {
        delay(100);
        submit(put("-"));
        submit(append("a", 0), 150);
        delay(0);
        node.run(100);
        assertEquals("-a", value());
    }

    @Test
    void nothingIsProposedAfterAStop() {
        submit(append("a", 300));
        node.on(node.path.node::close);
        node.run(400);
        assertEquals("P", steps());
    }

    /** An update that takes some time. With an empty suffix its function fails. */
    private KeyCommand append(String suffix, int millis) {
        KeyFunction function = new KeyFunction() {
            @Override
            public void call(Input current, Consumer<KeyFunction.Result> returned) {
                String input = current.value().map(Cluster::text).orElse("");
                inputs.add(input);
                KeyFunction.Result result = suffix.isEmpty()
                        ? KeyFunction.Result.FAILED
                        : new KeyFunction.Result(true, Optional.of(bytes(input + suffix)));
                node.path.node.after(millis, () -> returned.accept(result));
            }

            @Override
            public void release() {
                released++;
            }
        };
        return KeyCommand.update(KEY, function, Lifetime.UNLIMITED);
    }
}
