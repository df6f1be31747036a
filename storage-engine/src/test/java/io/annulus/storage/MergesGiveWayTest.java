package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.proof.VersionedRecords;
import io.annulus.storage.testkit.LsmThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Merges beside one caller, who never makes a queue; in virtual time. */
class MergesGiveWayTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long SLOW_NANOS = 200 * MILLI;
    private static final int KEYS = 800;
    private static final int BYTES = 500;
    private static final byte[] KEY = {0};

    private final SimulatedWorld world = new SimulatedWorld(11);
    private final SimulatedNode node = world.addNodes(1).get(0);
    private LsmEngine engine;
    private Table foreground;
    private long diskNanos = MILLI;
    private long version;
    private long steps;

    private enum Caller {
        WRITES,
        READS
    }

    @BeforeEach
    void open() throws IOException {
        EngineThreads threads = LsmThreads.of(
                node.thread("log", () -> diskNanos),
                node.thread("store", () -> 1),
                node.thread("compaction", () -> {
                    steps++;
                    return 5 * MILLI;
                }),
                node.thread("system", () -> 1),
                node.thread("read", () -> diskNanos));
        EngineConfig config = new EngineConfig(
                1 << 20,
                3600 * SECOND,
                1 << 20,
                1000,
                1000,
                0,
                0,
                new EngineConfig.ValueSizes(
                        EngineConfig.SEPARATE_BYTES, EngineConfig.DIRECT_BYTES, EngineConfig.LONE_BYTES),
                new CompactionConfig(1, 1 << 10, 0));
        engine = PipelineFixture.open(new SimulatedFiles(world.random().fork("files")), node.loop(), threads, config);
        node.loop().execute(() -> {
            foreground = table("foreground");
            append(foreground, KEY, () -> {});
        });
        flush();
    }

    @ParameterizedTest
    @EnumSource
    void aMergeIsSlowForAsLongAsTheCallerIsAnsweredLate(Caller caller) {
        beginMerge();
        node.loop().execute(() -> call(caller));

        long before = stepsInASecond(MILLI);
        long meanwhile = stepsInASecond(SLOW_NANOS);
        long after = stepsInASecond(MILLI);

        assertTrue(meanwhile > 0 && 4 * meanwhile < before, meanwhile + " steps after " + before);
        assertTrue(2 * after > before, after + " steps after " + before);
    }

    @Test
    void scansOfRepairAreNoReasonToSlowDown() {
        beginMerge();
        node.loop().execute(this::scan);
        assertEquals(stepsInASecond(MILLI), stepsInASecond(SLOW_NANOS), 5);
    }

    private void beginMerge() {
        for (int run = 0; run < 2; run++) {
            node.loop().execute(() -> {
                for (int i = 0; i < KEYS; i++) {
                    append(table("merged"), new byte[] {(byte) (i >> 8), (byte) i}, () -> {});
                }
            });
            flush();
        }
    }

    private long stepsInASecond(long nanos) {
        diskNanos = nanos;
        steps = 0;
        world.runFor(Duration.ofSeconds(1));
        return steps;
    }

    private void call(Caller caller) {
        if (caller == Caller.WRITES) {
            append(foreground, KEY, () -> call(caller));
        } else {
            foreground.read(Token.of(KEY), KEY, Completion.of(found -> call(caller), Assertions::fail));
        }
    }

    private void scan() {
        foreground.scan(
                Token.of(KEY), Token.of(KEY), Optional.empty(), 1, Completion.of(found -> scan(), Assertions::fail));
    }

    private void flush() {
        world.runFor(Duration.ofMillis(50));
        node.loop().execute(engine::flush);
        world.runFor(Duration.ofMillis(50));
    }

    private void append(Table table, byte[] key, Runnable then) {
        table.append(
                Token.of(key),
                key,
                VersionedRecords.of(++version, BYTES),
                Completion.of(done -> then.run(), Assertions::fail));
    }

    private Table table(String name) {
        return engine.openTable(new TableSpec(name, new VersionedRecords(), TableOptions.DEFAULT.withTuning(0)));
    }
}
