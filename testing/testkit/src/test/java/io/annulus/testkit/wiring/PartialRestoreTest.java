package io.annulus.testkit.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.spi.identity.Marks;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A restore of all nodes that leaves some out. */
class PartialRestoreTest {

    private final WholeNodes nodes = new WholeNodes(1, 3, Seams.NONE);

    PartialRestoreTest() {
        nodes.put(1, "old", "value", WriteOptions.acks(3));
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).store().backUp());
        nodes.put(1, "new", "value", WriteOptions.acks(3));
    }

    @Test
    void restoredNodesDoNotCountBesideOneThatWasNotRestored() {
        restore(1, 2);

        assertTrue(nodes.refusal(nodes.keyspace(1).get("new".getBytes(UTF_8), ReadOptions.quorum()))
                .contains("not admitted"));
        assertStandings(Standing.AMNESIAC, 1, 2);
        assertTrue(nodes.annulus(1).ring().explanation().contains("n3 was not restored"));

        restore(1, 2, 3);
        assertStandings(Standing.OWNER, 1, 2, 3);
        assertEquals("value", nodes.get(1, "old"));
        assertEquals(
                List.of(),
                nodes.await(nodes.keyspace(1).get("new".getBytes(UTF_8), ReadOptions.all()))
                        .values());
    }

    @Test
    void memberThatReturnsAfterRestartsIsStillNoticed() {
        nodes.node(3).stop();
        restore(1, 2);
        nodes.node(1).crash();
        start(1);
        assertStandings(Standing.OWNER, 1, 2);

        start(3);

        assertStandings(Standing.AMNESIAC, 1, 2);
    }

    @Test
    void memberThatJoinedAfterTheSnapshotsWasNotRestored() {
        nodes.add();
        nodes.awaitAllUp();
        nodes.await(nodes.topology(1).add(new RingChange.Join(nodes.member(4))));
        nodes.await(nodes.topology(1).commit(false));
        nodes.awaitAllUp();

        rewind(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(i -> nodes.node(i).restart());

        assertStandings(Standing.OWNER, 1, 2, 3);
        assertStandings(Standing.CONFLICT, 4);
    }

    @Test
    void memberThatIsRestoredAloneAndRebuiltContradictsNobody() {
        nodes.node(3).stop();
        restore(1, 2);
        nodes.node(3).restore();
        start(3);
        nodes.await(nodes.topology(1).add(new RingChange.Replace(WholeNodes.id(3), nodes.member(3))));
        nodes.await(nodes.topology(1).commit(false));
        nodes.awaitAllUp();

        assertStandings(Standing.OWNER, 1, 2, 3);
    }

    @Test
    void latestOverridesTheRefusal() {
        restore(1);
        assertStandings(Standing.AMNESIAC, 1);

        nodes.node(1).stop();
        nodes.node(1).store().declareLatest();
        start(1);

        assertStandings(Standing.OWNER, 1, 2, 3);
    }

    @Test
    void storedMarksOfARestoreKeepTheirForm() {
        assertEquals(
                "0180000000000000070000000000000000",
                HexFormat.of().formatHex(Marks.restored(7).encode()));
    }

    private void restore(int... numbers) {
        rewind(numbers);
        start(numbers);
    }

    private void rewind(int... numbers) {
        for (int i : numbers) {
            nodes.node(i).stop();
            nodes.node(i).restore();
            nodes.node(i).store().declareLatest();
        }
    }

    private void start(int... numbers) {
        IntStream.of(numbers).forEach(i -> nodes.node(i).restart());
        nodes.awaitAllUp();
    }

    private void assertStandings(Standing expected, int... numbers) {
        nodes.world.runFor(Duration.ofSeconds(3));
        for (int i : numbers) {
            assertEquals(
                    expected,
                    nodes.annulus(i).ring().standing(),
                    nodes.annulus(i).ring().explanation());
        }
    }
}
