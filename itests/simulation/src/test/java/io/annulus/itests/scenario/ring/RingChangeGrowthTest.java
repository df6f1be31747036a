package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.itests.scenario.FilledKeys;
import io.annulus.rig.sim.SimulatedRing;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An owner keeps its origin across topology changes for exactly as long as it owns the key. */
class RingChangeGrowthTest {

    private final SimulatedRing cluster = SimulatedRing.of(4).start();
    private final List<String> keys = IntStream.range(0, 40)
            .mapToObj(FilledKeys::key)
            .filter(key -> cluster.owners(bytes(key)).contains(1))
            .toList();

    @Test
    void contextKeepsItsSizeWhileTheCoordinatorStaysAnOwner() {
        List<WriteResult> before =
                keys.stream().map(key -> put(key, Context.NONE)).toList();
        int arcBits = cluster.ring(1).arcBits();

        cluster.change(cluster.reweighing(4, 50));
        cluster.addSpares(2);
        cluster.change(cluster.joining(5), cluster.joining(6));

        assertTrue(cluster.ring(1).arcBits() > arcBits, "the arcs were split");
        List<Integer> kept = IntStream.range(0, keys.size())
                .filter(i -> cluster.owners(bytes(keys.get(i))).contains(1))
                .boxed()
                .toList();
        assertTrue(kept.size() > 5, "kept " + kept);
        for (int i : kept) {
            Context seen = before.get(i).context();
            assertEquals(seen.toBytes().length, put(keys.get(i), seen).context().toBytes().length, keys.get(i));
        }
    }

    @Test
    void returningOwnerTakesAnotherOrigin() {
        List<WriteResult> before =
                keys.stream().map(key -> put(key, Context.NONE)).toList();

        cluster.change(cluster.reweighing(1, 0));
        cluster.change(cluster.reweighing(1, 1_000));

        for (int i = 0; i < keys.size(); i++) {
            WriteResult after = put(keys.get(i), Context.NONE);
            assertNotEquals(before.get(i).dot().origin(), after.dot().origin(), keys.get(i));
            assertEquals(2, after.siblings(), keys.get(i));
        }
    }

    private WriteResult put(String key, Context seen) {
        return cluster.put(1, key, "value", WriteOptions.all().withContext(seen));
    }
}
