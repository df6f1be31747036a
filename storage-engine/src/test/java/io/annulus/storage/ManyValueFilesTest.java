package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.StorageFullException;
import io.annulus.api.storage.Table;
import io.annulus.api.storage.TableSpec;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** An engine with more value files than it keeps open. */
class ManyValueFilesTest {

    private static final int FILES = 50;

    private final Random random = Seed.random("ManyValueFilesTest");
    private final SimulatedFiles disk = Seed.disk(random);
    private final StepWorld world = new StepWorld(random);

    @Test
    void aReadWithoutADescriptorIsRejectedAndQuarantinesNothing() throws IOException {
        SimulatedEngine engine = SimulatedEngine.open(disk, world, 1 << 20);
        Table table = engine.engine().openTable(new TableSpec("data", new SetRecords()));
        for (int i = 0; i < FILES; i++) {
            table.append(Token.of(key(i)), key(i), record(i), Completion.of(done -> {}, Assertions::fail));
            world.settle();
            engine.engine().flush();
            world.settle();
        }

        disk.setOutOfDescriptors(true);
        assertInstanceOf(StorageFullException.class, read(table, 0));
        assertEquals(List.of(), engine.engine().integrity().quarantined());

        disk.setOutOfDescriptors(false);
        for (int i = 0; i < FILES; i++) {
            Optional<?> found = assertInstanceOf(Optional.class, read(table, i));
            assertArrayEquals(record(i), (byte[]) found.orElseThrow());
        }
        assertEquals(List.of(), engine.events());
    }

    private Object read(Table table, int i) {
        List<Object> answers = new ArrayList<>();
        table.read(Token.of(key(i)), key(i), Completion.of(answers::add, answers::add));
        world.settle();
        return answers.get(0);
    }

    private static byte[] key(int i) {
        return new byte[] {(byte) i};
    }

    private static byte[] record(int i) {
        return SetRecords.of(
                LongStream.range(i, i + SimulatedEngine.DIRECT_BYTES).toArray());
    }
}
