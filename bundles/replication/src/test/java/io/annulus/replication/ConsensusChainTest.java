package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Expected;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writes that follow this node's own round without a prepare. */
class ConsensusChainTest extends ConsensusFixture {
    private static final String SERIES = "PAPAPA";

    ConsensusChainTest() {
        node.ring(ring -> ring.atLevel(FeatureLevel.FIFTH));
    }

    @Test
    void onePrepareServesEightRoundsOfASeries() {
        List<Long> versions = IntStream.range(0, 12)
                .mapToObj(i -> version(submit(put("v" + i))))
                .toList();

        assertEquals(SERIES + "AAAAAAA" + "PAA", steps());
        assertEquals(List.of(32L, 64L, 96L, 100L, 104L, 108L, 112L, 116L, 120L, 124L, 128L, 132L), versions);
        assertEquals("v11", value());
    }

    @Test
    void twoWritesLeaveNoPromiseOpen() {
        submit(put("a"));
        submit(put("b"));
        node.run(5_000);

        assertEquals("b", seen(submit(read())));
        assertEquals("PAPAR", steps());
    }

    @Test
    void ownReadsNeitherTakeARoundNorEndTheChain() {
        beginSeries();
        assertEquals("a", seen(submit(read())));
        submit(put("b"));

        assertEquals("b", seen(submit(read())));
        assertEquals(SERIES + "RAR", steps());
    }

    @Test
    void chainIsVisibleToTheReadsOfOtherNodes() {
        beginSeries();

        assertTrue(state().promised().compareTo(state().accepted()) > 0, state()::toString);
    }

    @Test
    void readAfterAnUnknownOutcomeTakesOneRound() {
        beginSeries();
        lostRequests = "A";
        var write = submit(put("b"), 100);
        node.run(300);
        lostRequests = "";
        assertFails(OutcomeUnknownException.class, "Read the key", write);

        assertEquals("a", seen(submit(read())));
        assertEquals("a", seen(submit(read())));

        assertEquals(SERIES + "A" + "RPA" + "R", steps());
    }

    @Test
    void ringWithEarlierReleasesHasNoChains() {
        node.ring(ring -> ring.atLevel(FeatureLevel.FOURTH));
        beginSeries();
        submit(put("b"));

        assertEquals(SERIES + "PA", steps());
        assertEquals(state().accepted(), state().promised());
    }

    @Test
    void chainEndsWithItsRing() {
        beginSeries();
        node.ring(TestRing::next);
        submit(put("b"));

        assertEquals(SERIES + "PA", steps());
    }

    @Test
    void pauseClosesThePromiseWithOneAccept() {
        beginSeries();
        long version = stored().version();

        node.run(5_000);

        assertEquals(SERIES + "A", steps());
        assertEquals(state().accepted(), state().promised());
        assertEquals(version, stored().version());
        assertEquals("a", value());
    }

    @Test
    void chainFindsThatItsValueHasExpired() {
        beginSeries();
        submit(put("brief", 100));
        node.run(100);

        var swap = submit(put("b", Optional.of(Expected.absent()), Optional.empty()));

        assertTrue(outcome(swap).applied().isPresent());
        assertEquals(SERIES + "AA", steps());
    }

    @Test
    void absenceThatTheOwnersHaveReportedEndsTheChain() {
        beginSeries();
        submit(put("lasting", 60_000));
        AcceptorState live = state();
        hold(new AcceptorState(live.promised(), live.accepted(), live.value().at(Long.MAX_VALUE)), 1, 2, 3);
        assertEquals("", seen(submit(read())));

        var swap = submit(put("b", Optional.of(Expected.value(bytes("lasting"))), Optional.empty()));

        assertTrue(outcome(swap).applied().isEmpty());
    }

    @Test
    void conditionIsJudgedOnTheWriteOfAnotherNode() {
        beginSeries();
        overwrite(1);

        var swap = submit(put("b", Optional.of(Expected.value(bytes("a"))), Optional.empty()));
        node.run(10);

        assertTrue(outcome(swap).applied().isEmpty());
        assertEquals("other", seen(swap));
        assertEquals("other", value());
    }

    @Test
    void keyThatAnotherNodeWritesIsNotChainedForAWhile() {
        beginSeries();
        overwrite(1);
        submit(put("b"));
        node.run(10);
        beginSeries();
        submit(put("c"));
        assertEquals(SERIES + "APA" + SERIES + "PA", steps());

        node.run(2_000);
        beginSeries();
        submit(put("d"));

        assertTrue(steps().endsWith(SERIES + "A"), steps());
    }

    @Test
    void callerMayChangeTheArrayOfADecidedValue() {
        beginSeries();
        var first = put("a");
        submit(first);
        first.value().orElseThrow()[0] = 'x';

        submit(put("b", Optional.of(Expected.absent()), Optional.empty()));

        assertEquals("a", value());
    }

    private void beginSeries() {
        List.of("first", "second", "a").forEach(value -> submit(put(value)));
    }
}
