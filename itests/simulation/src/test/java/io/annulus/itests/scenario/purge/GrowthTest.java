package io.annulus.itests.scenario.purge;

import static io.annulus.rig.sim.TestData.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.itests.scale.RecordGrowth;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records do not grow with the other keys that a node writes. */
@Tag("slow")
class GrowthTest {
    private static final long SEED = Long.getLong("annulus.seed", 1);

    @Test
    @Tag("thorough")
    void aCounterKeepsItsWriter() {
        assertEquals(0, new RecordGrowth(2, 66_000, 2).ofCounter(SEED));
    }

    @Test
    void writeIdsKeepTheirOrigin() {
        assertEquals(0, new RecordGrowth(2, 17_000, 2).ofWriteIds(SEED));
    }

    @Test
    void writeIdsLeaveOneGapAfterAPurge() {

        SimulatedRing store = SimulatedRing.of(1)
                .tombstones(new TombstoneConfig(2_000, 1_000, Integer.MAX_VALUE))
                .start();
        Keyspace keyspace = store.keyspace(1);
        byte[] key = key(1);
        Context first = write(store, key, Context.NONE);
        store.await(keyspace.delete(key, WriteOptions.replacing(first)));
        assertTrue(store.within(Duration.ofMinutes(1), () -> !store.holds(1, key)));

        Context seen = Context.NONE;
        for (int i = 0; i < 20; i++) {
            seen = write(store, key, seen);
        }

        assertEquals(first.toBytes().length + 16, seen.toBytes().length);
    }

    private static Context write(SimulatedRing store, byte[] key, Context seen) {
        Keyspace keyspace = store.keyspace(1);
        return store.await(keyspace.put(
                        key, new byte[8], WriteOptions.replacing(seen).withWriteId(keyspace.newWriteId(key))))
                .context();
    }
}
