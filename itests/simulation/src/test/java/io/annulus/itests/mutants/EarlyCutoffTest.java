package io.annulus.itests.mutants;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.general.GeneralRun;
import io.annulus.itests.general.Ingredient;
import io.annulus.itests.general.Plan;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.testkit.wiring.Seams;
import io.annulus.versioning.RecordVersioning;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The general simulation finds tables that drop keys before their cutoff. */
@Tag("thorough")
class EarlyCutoffTest {
    private static final int MOST_SEEDS = 20;

    /** Takes two minutes off the date of some records. */
    private record Early(DeadKeys real, boolean ofTombstones) implements DeadKeys {
        @Override
        public long cutoffMillis() {
            return real.cutoffMillis();
        }

        @Override
        public long dateMillis(byte[] key, byte[] record) {
            return real.dateMillis(key, record)
                    - (new RecordVersioning().isTombstone(record) == ofTombstones ? 120_000 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, lost: .* of latest/.*", "false, lost: .* of decided/.*", "true, resurrected: .*"})
    void isFound(boolean ofTombstones, String violation) {
        Seams bug = new Seams() {
            @Override
            public StorageEngine storage(SimulatedNode node, StorageEngine engine) {
                return ForwardingTable.data(engine, table -> new ForwardingTable(table) {
                    @Override
                    public void leaveOut(DeadKeys keys) {
                        real.leaveOut(new Early(keys, ofTombstones));
                    }
                });
            }
        };
        Set<Ingredient> ingredients = Set.of(Ingredient.GREATEST_TTL, Ingredient.ABSENCE, Ingredient.NETWORK_FAULTS);

        // These seeds have the shortest TTL, and do not raise it.
        assertTrue(LongStream.rangeClosed(1, MOST_SEEDS)
                .anyMatch(number -> GeneralRun.of(new Plan(12 * number, ingredients), bug).violations().stream()
                        .anyMatch(found -> found.matches(violation))));
    }
}
