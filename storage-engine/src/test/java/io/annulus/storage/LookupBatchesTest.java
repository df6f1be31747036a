package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Reads with a lookup thread, which runs only when a test lets it. */
final class LookupBatchesTest {

    private static final int BURST = 200;

    private final Random random = Seed.random("LookupBatchesTest");
    private final StepWorld world = new StepWorld(random);
    private final Deque<Runnable> lookups = new ArrayDeque<>();
    private final List<Set<Long>> answers = new ArrayList<>();
    private LsmEngine engine;
    private Table table;

    private void open(long memtableBytes) throws IOException {
        EngineThreads usual = world.threads();
        EngineThreads threads = new EngineThreads(
                usual.log(),
                usual.store(),
                usual.compaction(),
                usual.system(),
                usual.reads(),
                usual.packing(),
                usual.scans(),
                Optional.of(lookups::add),
                usual.rest());
        engine = PipelineFixture.open(Seed.disk(random), world, threads, PipelineFixture.config(memtableBytes));
        table = engine.openTable(new TableSpec("data", new SetRecords()));
        world.settle();
    }

    @Test
    void anIdleLoopLooksKeysUpItself() throws IOException {
        open(1 << 20);
        for (int turn = 1; turn <= 3; turn++) {
            read(LookupBatches.FEW);
            assertEquals(turn * LookupBatches.FEW, answers.size());
            world.settle();
        }
        assertTrue(lookups.isEmpty());
    }

    @Test
    void aBurstGoesToTheThreadInBatches() throws IOException {
        open(1 << 20);
        world.write(table, key(0), SetRecords.of(1));
        read(BURST);
        world.settle();
        assertEquals(LookupBatches.FEW, answers.size());
        assertEquals(4, lookups.size());

        settle();

        assertEquals(BURST, answers.stream().filter(Set.of(1L)::equals).count());
    }

    @Test
    void theLoopHelpsAThreadThatIsBehind() throws IOException {
        open(1 << 20);
        read(5_000);
        assertTrue(answers.size() > 3_000, answers.size() + " reads have ended");
        settle();
        assertEquals(5_000, answers.size());
    }

    @Test
    void aLateResultShowsAWriteThatHasEndedSinceItsSearch() throws IOException {
        open(1 << 20);
        read(LookupBatches.FEW + 1);
        world.settle();
        answers.clear();
        table.append(Token.of(key(0)), key(0), SetRecords.of(7), Completion.of(synced -> {}, Assertions::fail));
        lookups.remove().run();
        Runnable result = world.takeNewestTask();

        world.settle();
        result.run();

        assertEquals(List.of(Set.of(7L)), answers);
    }

    @Test
    void aCompletionThatThrowsLosesNoOther() throws IOException {
        open(1 << 20);
        read(LookupBatches.FEW);
        read(0, found -> {
            throw new IllegalStateException("a bug of the caller");
        });
        read(3);

        assertThrows(IllegalStateException.class, this::settle);
        settle();

        assertEquals(LookupBatches.FEW + 3, answers.size());
    }

    @Test
    void readsShowAllEarlierWritesThroughFlushesAndCompactions() throws IOException {
        open(4 << 10);
        Map<Integer, Set<Long>> acknowledged = new HashMap<>();
        int reads = 0;
        for (long number = 0; number < 1_000; number++) {
            long written = number;
            int key = random.nextInt(100);
            Set<Long> ofKey = acknowledged.computeIfAbsent(key, any -> new TreeSet<>());
            table.append(
                    Token.of(key(key)),
                    key(key),
                    SetRecords.of(written),
                    Completion.of(synced -> ofKey.add(written), Assertions::fail));
            for (int i = random.nextInt(12); i > 0; i--) {
                int asked = random.nextInt(100);
                Set<Long> before = Set.copyOf(acknowledged.getOrDefault(asked, Set.of()));
                reads++;
                read(asked, found -> {
                    assertTrue(found.containsAll(before), found + " lacks some of " + before);
                    answers.add(found);
                });
            }
            for (int i = random.nextInt(80); i > 0; i--) {
                if (!lookups.isEmpty() && random.nextInt(8) == 0) {
                    lookups.remove().run();
                }
                world.step();
            }
        }
        settle();
        assertEquals(reads, answers.size());
        assertTrue(engine.status().sstables() > 0);
    }

    private void read(int count) {
        for (int i = 0; i < count; i++) {
            read(0, answers::add);
        }
    }

    private void read(int key, Consumer<Set<Long>> found) {
        table.read(
                Token.of(key(key)),
                key(key),
                Completion.of(
                        record -> found.accept(record.map(SetRecords::numbers).orElse(Set.of())), Assertions::fail));
    }

    private void settle() {
        for (world.settle(); !lookups.isEmpty(); world.settle()) {
            lookups.remove().run();
        }
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }
}
