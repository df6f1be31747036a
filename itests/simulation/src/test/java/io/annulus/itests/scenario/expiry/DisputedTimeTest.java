package io.annulus.itests.scenario.expiry;

import static io.annulus.rig.sim.TestData.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three voters get the same wrong clock while the third is away, so the ring takes their time. */
class DisputedTimeTest {

    private static final long HOUR = 3_600_000;
    private static final WriteOptions FOR_AN_HOUR = WriteOptions.acks(1).withTtlMillis(HOUR);

    private final SimulatedRing ring = SimulatedRing.of(3).start();

    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void itGivesNoExpiryOnceHalfOfTheVotersShowAnotherTime(int hours) {
        step(hours);

        ring.grow();
        ring.seconds(10);

        assertRefusedUntilCorrected();
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void itIsDisputedAlthoughNoNodeRemembersTheRightTime(int hours) {
        ring.stop(1, 2, 3);
        ring.node(2).skewWall(Duration.ofHours(hours));
        ring.node(3).skewWall(Duration.ofHours(hours));
        ring.start(1, 2, 3);

        ring.grow();
        ring.seconds(10);

        assertRefusedUntilCorrected();
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void oneClockThatStaysWrongDoesNotKeepIt(int hours) {
        step(hours);

        ring.node(2).skewWall(Duration.ZERO);
        ring.seconds(10);

        assertRefusedUntilCorrected();
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void itIsSettledOnceEveryVoterHasShownIt(int hours) {
        step(hours);
        ring.node(1).skewWall(Duration.ofHours(hours));
        ring.seconds(10);

        ring.node(2).skewWall(Duration.ofHours(-5));
        ring.node(3).skewWall(Duration.ofHours(-6));
        ring.seconds(10);

        ring.all().forEach(i -> ring.put(i, key(i), "value", FOR_AN_HOUR));
        assertEquals(HOUR, remainingMillis(1), 2_000);
    }

    private void step(int hours) {
        ring.seconds(3);
        ring.isolate(1);
        ring.node(2).skewWall(Duration.ofHours(hours));
        ring.node(3).skewWall(Duration.ofHours(hours));
        ring.seconds(10);
        ring.world.network().heal();
        ring.awaitAllUp();
        ring.seconds(10);
    }

    private void assertRefusedUntilCorrected() {
        ring.all().forEach(this::assertRefuses);
        ring.isolate(3);
        ring.seconds(10);
        assertRefuses(3);

        ring.world.network().heal();
        ring.all().forEach(i -> ring.node(i).skewWall(Duration.ZERO));
        ring.seconds(20);
        ring.all().forEach(i -> ring.put(i, key(i), "value", FOR_AN_HOUR));
        assertEquals(HOUR, remainingMillis(3), 2_000);
    }

    private void assertRefuses(int node) {
        String refusal = ring.refusal(ring.keyspace(node).put(key(node), key(node), FOR_AN_HOUR));
        assertTrue(refusal.contains("no confirmed time"), refusal);
    }

    /** By the machine's clock, and not by the ring's time. */
    private long remainingMillis(int node) {
        return ring.await(ring.keyspace(node).getTimed(key(node), ReadOptions.all()))
                        .expiry()
                        .orElseThrow()
                        .toEpochMilli()
                - ring.node(node).time().wallMillis();
    }
}
