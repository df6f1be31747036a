package io.annulus.itests.scenario.purge;

import static io.annulus.rig.sim.TestData.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.WriteOptions;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tombstone purge on whole nodes. */
@Tag("slow")
class PurgeTest {

    @Tag("thorough")
    @Test
    void aMemberThatStaysDownIsReportedUntilThePurgeCompletes() {
        SimulatedRing store = SimulatedRing.of(3)
                .mode(KeyspaceMode.LAST_WRITE_WINS)
                .tombstones(TombstoneConfig.ofHours(1))
                .start();
        store.each(30, i -> store.keyspace(1).delete(key(i), WriteOptions.all()));
        store.node(3).stop();

        store.world.runFor(Duration.ofHours(4));
        assertTrue(store.hasProblem(1, "purge"));
        assertEquals(30, held(store));

        store.node(3).restart();
        store.world.runFor(Duration.ofMinutes(30));
        assertFalse(store.hasProblem(1, "purge"));
        assertEquals(0, held(store));
    }

    private static long held(SimulatedRing store) {
        return LongStream.range(0, 30).filter(i -> store.holds(1, key(i))).count();
    }
}
