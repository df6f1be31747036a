package io.annulus.itests.scenario.plain;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.RingState;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Default calls on values that are older than half of {@code tombstone.hours}, which only some nodes may use. */
class OldValuesTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(60_000, 12_000, 30_000);
    private static final String KEY = "key";

    /** Hinted handoff of such values lasts longer than the calls that follow a return. */
    private static final String LARGE = "new" + " ".repeat(60_000);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aGetFindsAnOldHintBeforeItIsDelivered(long seed) {
        PlainRing ring = ringOf(seed);
        List<Integer> away = List.of(1, 2);
        List<String> keys = IntStream.range(0, 500)
                .mapToObj(i -> "k" + i)
                .filter(key -> ring.owners(key).containsAll(away))
                .toList();
        keys.forEach(key -> ring.put(1, key, "old"));
        ring.nodes().seconds(1);
        ring.kill(away);
        keys.forEach(key -> ring.put(3, key, LARGE));
        ring.nodes().seconds(40);
        ring.restart(away);
        away.forEach(i -> assertTrue(
                ring.nodes().within(Duration.ofSeconds(10), () -> !ring.nodes().hasProblem(i, "outdated"))));

        assertEquals(
                List.of(),
                keys.stream()
                        .filter(key -> !ring.get(1, key).equals(Optional.of(LARGE)))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anUpdateOnAFirstOwnerThatCannotUseItsRecordGoesToTheNextOwner(long seed) {
        PlainRing ring = ringOf(seed);
        SimulatedRing nodes = ring.nodes();
        int first = ring.owners(KEY).get(0);
        ring.put(first, KEY, "old");
        nodes.seconds(40);
        ring.kill(nodes.except(ring.owners(KEY)).subList(0, 1));
        nodes.stop(first);
        nodes.node(first).store().move();
        nodes.start(first);
        nodes.seconds(10);
        assertEquals(RingState.Standing.AMNESIAC, nodes.standing(first));

        nodes.await(nodes.keyspace(first).update(bytes(KEY), old -> Optional.of(bytes("new"))));

        assertEquals(Optional.of("new"), ring.get(first, KEY));
    }

    private static PlainRing ringOf(long seed) {
        return new PlainRing(SimulatedRing.of(5)
                .seed(seed)
                .storage(StoreKind.LSM::useIn)
                .tombstones(PERIODS)
                .start());
    }
}
