package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageStatus;
import io.annulus.api.storage.Table;
import io.annulus.api.storage.TableSpec;
import io.annulus.storage.proof.VersionedRecords;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SimulatedEngine;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** One long key that is written again and again: each frame of the log has it, the memtable only once. */
class LogPressureTest {
    private static final int MEMTABLE_BYTES = 64 << 10;

    @Test
    void theLogStaysShortThoughNoMemtableFills() throws IOException {
        Random random = Seed.random("LogPressureTest");
        StepWorld world = new StepWorld(random);
        LsmEngine engine =
                SimulatedEngine.open(Seed.disk(random), world, MEMTABLE_BYTES).engine();
        Table table = engine.openTable(new TableSpec("data", new VersionedRecords()));
        byte[] key = new byte[1000];
        random.nextBytes(key);

        for (int version = 1; version <= 800; version++) {
            table.append(
                    Token.of(key), key, VersionedRecords.of(version, 20), Completion.of(done -> {}, Assertions::fail));
            world.settle();

            StorageStatus status = engine.status();
            assertTrue(status.memtableBytes() < MEMTABLE_BYTES / 2, status::toString);
            assertTrue(status.diskBytes() < 5 * MEMTABLE_BYTES, status::toString);
        }
    }
}
