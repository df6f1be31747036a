package io.annulus.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.fake.Seeds;
import io.annulus.simulator.fake.TestRing;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.ring.Movement;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Old owners, or the new one itself, that cannot do their part for a while. */
class CopyRefusalTest {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final KeyspaceQuorum THINGS = new KeyspaceQuorum(Movers.KEYSPACE, 3, 2, 2);

    private final Movers movers = new Movers(Seeds.seed()).defined().start();
    private final Set<ReplicaStatus> answers = EnumSet.noneOf(ReplicaStatus.class);

    @BeforeEach
    void eachOwnerHasARecordOfItsOwn() {
        for (int i = 0; i < 3; i++) {
            movers.put(movers.nodes.get(i), "of " + i, i);
        }
        movers.world.runFor(Duration.ofSeconds(1));
        movers.world.network().deliverOnly((from, message) -> {
            if (message instanceof CopyReply reply) {
                answers.add(reply.status());
            }
            return true;
        });
    }

    @Test
    void oneThatMayHaveLostRecordsGivesWhatItHas() {
        use(0, Standing.AMNESIAC);
        movers.move();
        use(0, Standing.AMNESIAC);

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied();
        assertTrue(answers.contains(ReplicaStatus.NOT_ADMITTED), answers.toString());
    }

    /** The same two stay after each try; more are needed than there are. */
    @Test
    void thoseThatMayHaveLostRecordsDoNotCount() {
        movers.move();
        use(0, Standing.AMNESIAC);
        use(1, Standing.AMNESIAC);
        movers.world.runFor(LIMIT);

        assertEquals(List.of(THINGS), movers.progress().lacking());
        assertTrue(
                movers.world.runUntil(
                        () -> movers.progress().problem().contains("n1 may be missing writes that it acknowledged"),
                        LIMIT),
                () -> movers.progress().problem());
        assertAllCopied();

        use(0, Standing.OWNER);
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals("", movers.progress().problem());
    }

    @Test
    void damagedOneGivesWhatIsLeftAndDoesNotCount() {
        movers.repairs.values().forEach(repair -> repair.healer().close());
        movers.nodes.get(0).disk().corrupt(Token.of(Movers.bytes("of 0")), Movers.bytes("of 0"));
        movers.put(movers.nodes.get(0), "other", 7);
        movers.world.runFor(Duration.ofSeconds(1));
        movers.move();

        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertEquals(Set.of(7), movers.copied("other"));
        assertEquals(Set.of(1), movers.copied("of 1"));
        assertTrue(answers.contains(ReplicaStatus.CORRUPT), answers.toString());
    }

    @Test
    void ownerWithAnOlderRingIsWaitedForAndAsksForTheNewOne() {
        TestRing old = movers.ring;
        movers.move();
        movers.use(movers.nodes.get(1), old);
        movers.world.runFor(Duration.ofMinutes(1));

        assertFalse(movers.isComplete());
        assertTrue(answers.contains(ReplicaStatus.WRONG_EPOCH), answers.toString());
        assertTrue(movers.rings
                .get(movers.nodes.get(1))
                .asked
                .contains(movers.newOwner().settings().endpoint()));

        movers.use(movers.nodes.get(1), movers.ring);
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied();
    }

    /** A lost message after many refusals is noticed as soon as one after none. */
    @Test
    void lostMessageAfterRefusalsIsNotWaitedForLong() {
        TestRing old = movers.ring;
        movers.move();
        movers.use(movers.nodes.get(1), old);
        movers.world.runFor(Duration.ofMinutes(1));

        movers.use(movers.nodes.get(1), movers.ring);
        movers.world.network().deliverOnly((from, message) -> !(message instanceof CopyReply));
        movers.world.runFor(Duration.ofSeconds(12));
        movers.world.network().deliverOnly((from, message) -> true);

        assertTrue(
                movers.runUntilComplete(Duration.ofSeconds(30)),
                () -> movers.progress().toString());
    }

    @Test
    void ownerInConflictIsNotCopiedFrom() {
        movers.move();
        use(2, Standing.CONFLICT);
        movers.world.runFor(Duration.ofMinutes(1));

        assertFalse(movers.isComplete());
        assertEquals(Set.of(), movers.copied("of 2"));
    }

    @Test
    void ownerWithoutTheKeyspaceIsNamed() {
        List<KeyspaceSettings> before = movers.served.put(movers.nodes.get(2), List.of());
        movers.move();
        movers.world.runFor(Duration.ofMinutes(1));

        assertFalse(movers.isComplete());
        assertTrue(
                movers.progress().problem().contains("n3 does not serve the keyspace"),
                movers.progress().problem());

        movers.served.put(movers.nodes.get(2), before);
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied();
    }

    @Test
    void fullDiskIsWaitedFor() {
        movers.newOwner().disk().setFull(true);
        movers.move();
        movers.world.runFor(Duration.ofMinutes(1));

        assertFalse(movers.isComplete());
        assertTrue(
                movers.progress().problem().contains("disk of n4 is full"),
                movers.progress().problem());

        movers.newOwner().disk().setFull(false);
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        assertAllCopied();
    }

    @Test
    void nodeThatDoesNotKnowTheMovementLacksAll() {
        assertEquals(List.of(THINGS), movers.progress().lacking());

        movers.use(movers.newOwner(), movers.ring.atEpoch(5).reporting(Optional.empty()));
        assertEquals(List.of(THINGS), movers.progress().complete());

        use(3, Standing.CONFLICT);
        assertEquals(List.of(THINGS), movers.progress().lacking());
    }

    @Test
    void keyspaceThatIsServedNoMoreIsLacking() {
        movers.move();
        assertTrue(movers.runUntilComplete(LIMIT), () -> movers.progress().toString());
        movers.served.put(movers.newOwner(), List.of());
        assertEquals(List.of(THINGS), movers.progress().lacking());

        movers.newOwner().stop();
        movers.newOwner().restart();
        assertEquals(List.of(THINGS), movers.progress().lacking());
        assertEquals(List.of(), movers.progress().complete());
    }

    /** It is opened while the other is being copied, and has nothing to copy. */
    @Test
    void keyspaceWithoutRangesIsComplete() {
        movers.served.put(
                movers.newOwner(),
                List.of(
                        KeyspaceSettings.of("other", KeyspaceMode.CAUSAL, 1),
                        KeyspaceSettings.of(Movers.KEYSPACE, KeyspaceMode.CAUSAL, 3)));
        movers.move(new Movement(2, Movement.Phase.COPYING, true, 1L << 40));

        assertEquals(
                List.of(new KeyspaceQuorum("other", 1, 1, 1)), movers.progress().complete());
        assertEquals(List.of(THINGS), movers.progress().lacking());
    }

    private void use(int node, Standing standing) {
        SimulatedNode changed = movers.nodes.get(node);
        movers.use(changed, movers.rings.get(changed).ring(), standing);
    }

    private void assertAllCopied() {
        for (int i = 0; i < 3; i++) {
            assertEquals(Set.of(i), movers.copied("of " + i));
        }
    }
}
