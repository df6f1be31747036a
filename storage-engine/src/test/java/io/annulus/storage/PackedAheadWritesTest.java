package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Compression;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.proof.VersionedRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large records that wait for the log, beside a packing thread that comes to none, some or all of them. */
class PackedAheadWritesTest extends EngineFixture {
    private static final int WRITES = 5;

    private final List<Runnable> packing = new ArrayList<>();
    private final List<byte[]> acknowledged = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"LZ4, 0", "LZ4, 2", "LZ4, 4", "ZSTD, 2"})
    void allAreAcknowledgedAndOutliveAPowerCut(Compression compression, int packed) throws IOException {
        TableSpec spec = new TableSpec("data", new VersionedRecords(), TableOptions.DEFAULT.with(compression));
        EngineThreads threads = new EngineThreads(
                world::execute,
                world::execute,
                world::execute,
                world::execute,
                world::execute,
                packing::add,
                world::execute,
                Optional.empty(),
                nanos -> {});
        Table table = PipelineFixture.open(disk, world, threads, PipelineFixture.config(1 << 20))
                .openTable(spec);

        for (byte i = 0; i < WRITES; i++) {
            byte[] key = {i};
            byte[] record = VersionedRecords.of(i + 1, EngineConfig.DIRECT_BYTES + i);
            table.append(Token.of(key), key, record, Completion.of(done -> acknowledged.add(record), Assertions::fail));
        }
        assertEquals(WRITES - 1, packing.size(), "the first waits for no other");
        packing.subList(0, packed).forEach(Runnable::run);
        world.settle();

        assertEquals(WRITES, acknowledged.size());
        LsmEngine again = SimulatedEngine.openAfterPowerCut(disk, world).engine();
        Table reopened = again.openTable(spec);
        for (byte i = 0; i < WRITES; i++) {
            byte[] key = {i};
            assertArrayEquals(acknowledged.get(i), world.read(reopened, key).orElseThrow());
        }
    }
}
