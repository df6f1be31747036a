package io.annulus.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.membership.Watches.Step;
import io.annulus.simulator.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchesTest {

    private final Peer peer = new Peer(States.state(1, 1, 1), MemberStatus.UP, 0);
    private final Watches watches = new Watches(4, 6);
    private long round;

    /** The steps of so many rounds; a verdict is believed. */
    private List<Step> rounds(int count, boolean hears) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            for (Watches.Action action : watches.round(round, hears)) {
                steps.add(action.step());
                if (action.step() == Step.SUSPECT) {
                    peer.become(peer.member(), MemberStatus.SUSPECT);
                }
            }
            round++;
        }
        return steps;
    }

    @Test
    void whoAnswersIsAskedOnceAPeriod() {
        watches.watch(List.of(peer));
        for (int period = 0; period < 5; period++) {
            assertEquals(List.of(Step.ASK), rounds(1, true));
            watches.answered(peer.member());
            assertEquals(List.of(), rounds(3, true));
        }
    }

    @Test
    void whoIsSilentIsAskedMoreThenSuspectedThenAccused() {
        watches.watch(List.of(peer));

        assertEquals(
                List.of(Step.ASK, Step.ASK, Step.ASK_WITH_HELP, Step.SUSPECT, Step.ASK_WITH_HELP, Step.ACCUSE),
                rounds(6, true));
    }

    @Test
    void silenceWhileNobodyIsHeardCountsForNothing() {
        watches.watch(List.of(peer));
        rounds(3, true);

        assertEquals(
                List.of(Step.ASK_WITH_HELP),
                rounds(100, false).stream().distinct().toList());
    }

    @Test
    void whoWasWrongLatelyHasMorePatience() {
        watches.watch(List.of(peer));
        rounds(4, true);
        watches.refuted(peer.node());
        peer.become(peer.member(), MemberStatus.UP);

        int silent = 1 + rounds(13, true).indexOf(Step.SUSPECT);

        assertEquals(8, silent);
    }

    @Test
    void eachOutageAddsPatienceOnceHoweverManyMembersItSilenced() {
        List<Peer> cutOff = IntStream.range(2, 5)
                .mapToObj(i -> new Peer(States.state(i, 1, 1), MemberStatus.UP, 0))
                .toList();
        watches.watch(cutOff);
        for (int outage = 0; outage < 2; outage++) {
            cutOff.forEach(watches::doubt);
            rounds(3, true);
            cutOff.forEach(member -> watches.refuted(member.node()));
        }
        watches.watch(List.of(peer));

        assertEquals(6 + 2 * 4, 1 + rounds(40, true).indexOf(Step.ACCUSE));
    }

    @Test
    void doubtedMemberIsAskedUntilItAnswers() {
        watches.doubt(peer);
        assertEquals(1, rounds(1, true).size());
        watches.answered(peer.member());

        assertEquals(List.of(), rounds(8, true));
    }

    @Test
    void whoWasForgottenAndCameBackIsAskedWhereItIsNow() {
        watches.watch(List.of(peer));
        rounds(2, true);
        Peer returned = new Peer(States.state("x1", SimulatedWorld.endpoint(2), 1, 2, 0), MemberStatus.UP, 0);
        watches.watch(List.of(returned));

        assertEquals(returned, watches.round(4, true).get(0).peer());
    }

    @Test
    void noMoreAreDoubtedThanCanBeAsked() {
        IntStream.range(0, 100).forEach(i -> watches.doubt(new Peer(States.state(i, 1, 1), MemberStatus.UP, 0)));

        assertEquals(64, rounds(1, true).size());
    }
}
