package io.annulus.storage;

import static io.annulus.storage.testkit.DiskContents.pathsIn;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.proof.VersionedRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where large synced records wait for their flush, by how many share the log's batch. */
class LoneLargeWriteTest extends EngineFixture {
    private final TableSpec spec = new TableSpec("data", new VersionedRecords(), TableOptions.DEFAULT);
    private final List<byte[]> acknowledged = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1, 100000, 0", "3, 100000, 1", "1, 300000, 1"})
    void onlyALoneWriteOfModerateSizeNeedsNoValueFile(int writes, int bytes, int valueFiles) throws IOException {
        Table table = PipelineFixture.open(disk, world, world.threads(), PipelineFixture.config(1 << 20))
                .openTable(spec);

        for (byte i = 0; i < writes; i++) {
            byte[] key = {i};
            byte[] record = VersionedRecords.of(i + 1, bytes);
            table.append(Token.of(key), key, record, Completion.of(done -> acknowledged.add(record), Assertions::fail));
        }
        world.settle();

        assertEquals(valueFiles, pathsIn(disk, "values/").size());
        Table reopened = SimulatedEngine.openAfterPowerCut(disk, world).engine().openTable(spec);
        for (byte i = 0; i < writes; i++) {
            assertArrayEquals(
                    acknowledged.get(i), world.read(reopened, new byte[] {i}).orElseThrow());
        }
    }
}
