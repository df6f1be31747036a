package io.annulus.itests.scale;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.storage.Integrity;
import io.annulus.itests.simulation.StoreKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repair of a corrupt SSTable on whole nodes, with anti-entropy off. */
class CorruptionRepairTest {
    /** So few that the flipped bit hits blocks, the index and the footer alike. */
    private static final int KEYS = 2;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void recordsThatTheNodeCouldStillReadSurviveTheRepair(long seed) {
        ScaleWorld store = new ScaleWorld(
                seed,
                3,
                StoreKind.LSM,
                ScaleWorld.configured(KeyspaceMode.CAUSAL, Map.of("compare.seconds", "0", "scrub.seconds", "0")));
        store.each(KEYS, i -> store.keyspace(0).put(ScaleWorld.key(i), ScaleWorld.value(i, 200), WriteOptions.all()));
        store.node(0).storage().flushNow();
        store.world.runFor(Duration.ofSeconds(20));
        assertFirstNodeHasEveryKey(store);

        assertTrue(store.node(0).store().corruptRecords(seed));
        Integrity integrity = store.node(0).storage().integrity();
        store.node(0).run(() -> integrity.verifyAnew(Long.MAX_VALUE / 2));
        assertTrue(store.until(
                Duration.ofSeconds(10), () -> !integrity.quarantined().isEmpty()));
        store.world.runFor(Duration.ofSeconds(20));

        assertEquals(List.of(), integrity.quarantined());
        store.world.network().isolate(store.node(0));
        assertFirstNodeHasEveryKey(store);
    }

    private static void assertFirstNodeHasEveryKey(ScaleWorld store) {
        for (int i = 0; i < KEYS; i++) {
            ReadResult read = store.await(store.keyspace(0).get(ScaleWorld.key(i), ReadOptions.one()));
            assertArrayEquals(ScaleWorld.value(i, 200), read.value().orElse(null), "key " + i);
        }
    }
}
