package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.testkit.SetRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushPacingTest {
    private static final long MEMTABLE_BYTES = 256 << 10;
    private static final byte[] RECORD = SetRecords.of(LongStream.range(0, 125).toArray());
    private static final Duration FLUSH_DELAY = Duration.ofMillis(500);

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final SimulatedNode node = world.addNodes(1).get(0);
    private Table table;
    private long restedNanos;

    @ParameterizedTest
    @CsvSource({"20, 50, true", "0, 50, false", "20, 2, false"})
    void aFlushRestsOnlyWhileClientsWaitAndMemoryIsAmple(int queuedMillis, int writeMillis, boolean rests)
            throws IOException {
        LsmEngine engine = open();

        for (long i = 0; engine.status().sstables() == 0; i++) {
            byte[] key = Long.toString(i).getBytes(StandardCharsets.UTF_8);
            node.run(() -> {
                node.loop()
                        .background()
                        .noteClients(
                                node.time().nanos(),
                                Duration.ofMillis(queuedMillis).toNanos(),
                                1);
                table.append(Token.of(key), key, RECORD, Completion.of(any -> {}, Assertions::fail));
            });
            world.runFor(Duration.ofMillis(writeMillis));
        }

        assertEquals(rests, restedNanos > 0, restedNanos + " ns");
    }

    private LsmEngine open() throws IOException {
        Executor quick = node.thread("others", () -> 1);
        Executor store = node.thread("store", () -> FLUSH_DELAY.toNanos() / 2);
        EngineThreads threads = new EngineThreads(
                quick, store, quick, quick, quick, quick, quick, Optional.empty(), nanos -> restedNanos += nanos);
        LsmEngine engine = PipelineFixture.open(
                new SimulatedFiles(world.random().fork("files")),
                node.loop(),
                threads,
                PipelineFixture.config(MEMTABLE_BYTES));
        node.run(() -> table = engine.openTable(new TableSpec("data", new SetRecords())));
        world.runFor(Duration.ofSeconds(1));
        return engine;
    }
}
