package io.annulus.itests.scenario.expiry;

import static io.annulus.itests.scenario.expiry.ExpiringRings.DECIDED;
import static io.annulus.itests.scenario.expiry.ExpiringRings.LATEST;
import static io.annulus.itests.scenario.expiry.ExpiringRings.ordinary;
import static io.annulus.itests.scenario.expiry.ExpiringRings.valueFiles;
import static io.annulus.rig.sim.TestData.key;
import static io.annulus.rig.sim.TestData.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.WriteOptions;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RepairKeys;
import io.annulus.testkit.wiring.Upkeep;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The purge of keyspaces without a greatest TTL, whose records are in value files. */
@Tag("slow")
class PurgeScanTest {
    private static final TombstoneConfig PERIODS = new TombstoneConfig(20_000, 8_000, Integer.MAX_VALUE);
    private static final int KEYS = 40;

    /** At least the header of a value file, which a start checks. */
    private static final int HEADER_BYTES = 64;

    /** The value files are overwritten with zeros, so any read of them would quarantine their range. */
    @ParameterizedTest
    @ValueSource(strings = {"causal", LATEST, DECIDED})
    void itReadsNoValueFile(String mode) throws IOException {
        SimulatedRing ring = filled(mode, WriteOptions.defaults());
        ring.seconds(15);
        ring.stop(1);
        ExpiringRings.files(ring, 1).powerOn();
        for (Map.Entry<String, byte[]> file : valueFiles(ring, 1).entrySet()) {
            byte[] content = file.getValue();
            Arrays.fill(content, HEADER_BYTES, content.length, (byte) 0);
            ExpiringRings.files(ring, 1).overwrite(file.getKey(), content);
        }
        ring.start(1);

        ring.await(ring.keyspace(1).delete(key(KEYS), WriteOptions.overwriting()));
        assertTrue(ring.holds(1, key(KEYS)));
        ring.awaitPurge(key(KEYS));

        assertEquals(List.of(), ring.node(1).storage().integrity().quarantined());
        assertThrows(CompletionException.class, () -> ring.holds(1, key(0)), "a read must notice the zeros");
    }

    @ParameterizedTest
    @ValueSource(strings = {"causal", LATEST, DECIDED})
    void largeValuesArePurgedAfterTheirDeleteOrExpiry(String mode) {
        SimulatedRing ring = filled(mode, WriteOptions.defaults().withTtlMillis(20_000));
        ring.seconds(10);
        ring.await(ring.keyspace(1).delete(key(0), WriteOptions.overwriting()));

        ring.seconds(150);

        assertEquals(Set.of(), ring.table(1).keys());
    }

    @Test
    void theOriginsOfALargeRecordAreRetired() {
        SimulatedRing ring = filled("causal", WriteOptions.defaults());
        int first = size(ring);
        for (int life = 0; life < 10; life++) {
            ring.powerCycle(1);
            ring.await(ring.keyspace(1).put(key(0), value(life, 1_000), WriteOptions.overwriting()));
        }
        int grown = size(ring);
        ring.restart(1);

        ring.seconds(130);

        assertTrue(size(ring) - first < (grown - first) / 2, first + ", " + grown + ", " + size(ring));
    }

    private static int size(SimulatedRing ring) {
        return ring.table(1).read(key(0)).orElseThrow().length;
    }

    private static SimulatedRing filled(String mode, WriteOptions options) {
        RepairConfig idle = RepairConfig.of(Values.defaults(RepairKeys.FILE).with(RepairKeys.SCRUB_SECONDS, "0"))
                .comparingIn(0);
        SimulatedRing ring = ordinary(1, mode)
                .storage(StoreKind.LSM::useIn)
                .upkeep(new Upkeep(idle, PERIODS, 0))
                .start();
        // Flushes separate the smaller ones, and the larger ones bypass the commit log.
        ring.each(KEYS, i -> ring.keyspace(1).put(key(i), value(i, i % 2 == 0 ? 1_000 : 170), options));
        return ring;
    }
}
