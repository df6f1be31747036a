package io.annulus.itests.simulation;

import static io.annulus.itests.simulation.OperatedCluster.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.ring.RingChange;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An owner keeps its origin across topology changes for exactly as long as it owns the key. */
class RingChangeGrowthTest {

    private final OperatedCluster cluster = new OperatedCluster(StoreKind.MAP, 4);
    private final List<String> keys = IntStream.range(0, 40)
            .mapToObj(OperatedCluster::key)
            .filter(key -> cluster.owns(1, key))
            .toList();

    @Test
    void contextKeepsItsSizeWhileTheCoordinatorStaysAnOwner() {
        List<WriteResult> before =
                keys.stream().map(key -> put(key, Context.NONE)).toList();
        int arcBits = cluster.ring(1).arcBits();

        cluster.change(weight(4, 50));
        cluster.add(2);
        cluster.change(new RingChange.Join(cluster.member(5)), new RingChange.Join(cluster.member(6)));

        assertTrue(cluster.ring(1).arcBits() > arcBits, "the arcs were split");
        List<Integer> kept = IntStream.range(0, keys.size())
                .filter(i -> cluster.owns(1, keys.get(i)))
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

        cluster.change(weight(1, 0));
        cluster.change(weight(1, 1_000));

        for (int i = 0; i < keys.size(); i++) {
            WriteResult after = put(keys.get(i), Context.NONE);
            assertNotEquals(before.get(i).dot().origin(), after.dot().origin(), keys.get(i));
            assertEquals(2, after.siblings(), keys.get(i));
        }
    }

    private WriteResult put(String key, Context seen) {
        return cluster.put(1, key, WriteOptions.all().withContext(seen));
    }

    private static RingChange weight(int node, int weight) {
        return new RingChange.Reweigh(id(node), weight, "r" + node);
    }
}
