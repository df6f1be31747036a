package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Table;
import io.annulus.api.storage.TableSpec;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the engine gives back the space of recycled segments. */
class SpareReleaseTest {

    private static final long RESERVE_BYTES = 1000;

    private final Random random = Seed.random("SpareReleaseTest");
    private final SimulatedFiles disk = Seed.disk(random);
    private final StepWorld world = new StepWorld(random);
    private SimulatedEngine engine;

    @BeforeEach
    void fillASegment() throws IOException {
        engine = SimulatedEngine.withReserve(disk, world, RESERVE_BYTES);
        Table table = engine.engine().openTable(new TableSpec("data", new SetRecords()));
        for (int i = 0; i < 1500; i++) {
            byte[] key = ByteBuffer.allocate(1000).putInt(i).array();
            table.append(Token.of(key), key, SetRecords.of(i), Completion.of(done -> {}, Assertions::fail));
            world.settle();
        }
        assertTrue(hasSpare());
    }

    @Test
    void aRequestedFlushLeavesNoStaleRecords() {
        engine.engine().flush();
        world.settle();
        assertEquals(0, logBytes());
    }

    @Test
    void anIdleLogShrinksToNothing() {
        for (int age = 0; age < 2; age++) {
            world.ring();
            world.settle();
        }
        assertEquals(0, logBytes());
    }

    @Test
    void aDiskBelowItsReserveGetsTheSparesBack() throws IOException {
        disk.setUsableBytes(RESERVE_BYTES - 1);
        world.ring();
        world.settle();
        assertFalse(hasSpare());
    }

    @Test
    void aClosedDirectoryHasNoSpares() throws IOException {
        engine.close(world);
        assertFalse(hasSpare());
    }

    @Test
    void aSpareThatCannotBeDeletedIsReportedAndHoldsUpNoSegment() throws IOException {
        for (String folder : List.of("log/spare-0000000099", "log/spare-0000000099/a", "log/spare-0000000099/a/b")) {
            disk.makeFolder(folder);
        }

        engine.engine().flush();
        world.settle();

        String cause = engine.engine().status().cause();
        assertTrue(cause.contains("spare-"), cause);
        assertFalse(cause.contains("segments are kept"), cause);
    }

    private boolean hasSpare() throws IOException {
        return disk.list("log").stream().anyMatch(name -> name.startsWith("spare-"));
    }

    private int logBytes() {
        return disk.contents().entrySet().stream()
                .filter(file -> file.getKey().startsWith("log/"))
                .mapToInt(file -> file.getValue().length)
                .sum();
    }
}
