package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.testkit.wiring.Upkeep;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tombstone purge on whole nodes. */
class PurgeTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);

    @Test
    void aMemberThatStaysDownIsReportedUntilThePurgeCompletes() {
        ScaleWorld store = new ScaleWorld(
                SEED,
                3,
                StoreKind.MAP,
                ScaleWorld.with(
                        KeyspaceMode.LAST_WRITE_WINS,
                        new Upkeep(RepairConfig.defaults(), TombstoneConfig.ofHours(1), 0)));
        store.each(30, i -> store.keyspace(0).delete(ScaleWorld.key(i), WriteOptions.all()));
        store.node(2).stop();

        store.world.runFor(Duration.ofHours(4));
        assertTrue(isBehind(store));
        assertEquals(30, held(store));

        store.node(2).restart();
        store.world.runFor(Duration.ofMinutes(30));
        assertFalse(isBehind(store));
        assertEquals(0, held(store));
    }

    private static boolean isBehind(ScaleWorld store) {
        return store.annulus(0).diagnose().stream()
                .anyMatch(problem -> problem.kind().equals("purge"));
    }

    private static long held(ScaleWorld store) {
        return LongStream.range(0, 30)
                .filter(i -> store.holds(0, ScaleWorld.key(i)))
                .count();
    }
}
