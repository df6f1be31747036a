package io.annulus.storage;

import static io.annulus.simulator.fake.Completions.succeeding;
import static io.annulus.storage.testkit.TestKeys.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.QuarantinedRange;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableOptions;
import io.annulus.spi.storage.TokenSet;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.SimulatedEngine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged block stands for its own tokens alone, until these are healed; nothing that it hid comes back. */
class QuarantineTest extends EngineFixture {

    private static final String NAME = "_data";
    private static final int KEYS = 900;
    private static final long OLD = 1;
    private static final long NEW = 2;

    private final List<QuarantinedRange> told = new ArrayList<>();
    private Table table;

    @Test
    void onlyTheTokensOfTheBlockAreUnknown() throws IOException {
        writeAll(OLD);
        damage(sstables().get(0), 100);
        Set<Integer> unknown = unknown();
        assertTrue(unknown.size() > 5 && unknown.size() < KEYS / 3, () -> unknown.size() + " unknown");
        List<QuarantinedRange> ranges = engine.engine().integrity().quarantined();
        assertEquals(1, ranges.size());
        assertEquals(ranges, told);
        TokenRange range = range(ranges.get(0));
        for (int i = 0; i < KEYS; i++) {
            assertEquals(range.contains(Token.of(key(i))), unknown.contains(i), "key " + i);
        }
    }

    @Test
    void scansThatDoNotTouchTheRangeGoOn() throws IOException {
        writeAll(OLD);
        damage(sstables().get(0), 5000);
        TokenRange range = range(quarantined());
        Token before = TokenRange.before(range.from());
        Token after = new Token(range.to().high(), range.to().low() + 1);
        int read = scanned(TokenRange.LEAST, before).size()
                + scanned(after, TokenRange.GREATEST).size();
        assertEquals(KEYS - unknown().size(), read);
        assertInstanceOf(CorruptDataException.class, scan(before, range.from()));
        assertInstanceOf(CorruptDataException.class, scan(range.to(), after));
    }

    @Test
    void anOlderVersionThatTheDamageMightHideIsNeverGiven() throws IOException {
        writeAll(OLD);
        removeAll();
        damage(sstables().get(1), 50);
        TokenRange range = range(quarantined());
        for (int i = 0; i < KEYS; i++) {
            Object answer = world.answer(table, key(i));
            assertTrue(
                    range.contains(Token.of(key(i)))
                            ? answer instanceof CorruptDataException
                            : answer.equals(Optional.empty()),
                    "key " + i + ": " + answer);
        }
    }

    @Test
    void theQuarantineIsKnownAfterARestartBeforeAnyoneReads() throws IOException {
        writeAll(OLD);
        damage(sstables().get(0), 100);
        List<QuarantinedRange> before = List.of(quarantined());
        world.settle();
        reopen();
        assertEquals(before, engine.engine().integrity().quarantined());
        assertEquals(before, told, "nobody was asked to heal it");
    }

    @Test
    void whatCanBeReadAgainAfterARestartIsForgotten() throws IOException {
        writeAll(OLD);
        byte[] sound = disk.contents().get(sstables().get(0)).clone();
        damage(sstables().get(0), 100);
        quarantined();
        world.settle();
        disk.overwrite(sstables().get(0), sound);
        reopen();
        assertEquals(List.of(), engine.engine().integrity().quarantined());
        assertEquals(Set.of(), unknown());
    }

    @Test
    void healingLiftsTheQuarantineForGood() throws IOException {
        writeAll(OLD);
        String file = sstables().get(0);
        damage(file, 100);
        TokenRange range = range(quarantined());
        Set<Integer> unknown = unknown();
        assertTrue(engine.engine().status().cause().contains(".sst"), "the status says nothing of the damage");
        assertEquals(1, heal(range, entries(unknown, NEW)));
        assertEquals("", engine.engine().status().cause());
        checkHealed(unknown);
        reopen();
        checkHealed(unknown);
        for (int i = 0; i < 4; i++) {
            for (int key = 0; key < KEYS; key++) {
                if (!unknown.contains(key)) {
                    append(key, OLD);
                }
            }
            flush();
        }
        assertFalse(disk.contents().containsKey(file), "it was not merged");
        assertTrue(disk.contents().containsKey(file + SSTable.DAMAGED_SUFFIX), "it was not set aside");
        checkHealed(unknown);
        reopen();
        checkHealed(unknown);
    }

    /** The damaged block held removals; peers hold nothing of these keys any more. */
    @Test
    void whatADamagedRemovalHidDoesNotComeBackByHealing() throws IOException {
        writeAll(OLD);
        removeAll();
        damage(sstables().get(1), 50);
        assertEquals(1, heal(range(quarantined()), List.of()));
        checkAbsent();
        reopen();
        checkAbsent();
        // Merged with newer runs alone, so that the older one stays outside.
        for (int i = 0; i < 6; i++) {
            append(KEYS + i, NEW);
            flush();
            checkAbsent();
        }
        reopen();
        checkAbsent();
    }

    @Test
    void partOfARangeCanBeHealed() throws IOException {
        writeAll(OLD);
        damage(sstables().get(0), 100);
        TokenRange range = range(quarantined());
        Set<Integer> unknown = unknown();
        Token middle = Token.of(key(unknown.stream()
                .sorted((one, other) -> Token.of(key(one)).compareTo(Token.of(key(other))))
                .skip(unknown.size() / 2)
                .findFirst()
                .orElseThrow()));
        Set<Integer> lower = new TreeSet<>(unknown);
        lower.removeIf(i -> Token.of(key(i)).compareTo(middle) > 0);
        heal(new TokenRange(range.from(), middle), entries(lower, NEW));
        Set<Integer> upper = new TreeSet<>(unknown);
        upper.removeAll(lower);
        assertEquals(upper, unknown());
        assertEquals(range.to(), range(quarantined()).to());
        assertTrue(range(quarantined()).from().compareTo(middle) > 0);
    }

    @Test
    void aHealingThatIsRefusedLeavesTheQuarantine() throws IOException {
        writeAll(OLD);
        damage(sstables().get(0), 100);
        TokenRange range = range(quarantined());
        disk.setFailsSync(true);
        List<Object> ends = new ArrayList<>();
        engine.engine()
                .integrity()
                .heal(NAME, range.from(), range.to(), entries(unknown(), NEW), Completion.of(ends::add, ends::add));
        world.settle();
        assertInstanceOf(RuntimeException.class, ends.get(0));
        assertEquals(1, engine.engine().integrity().quarantined().size());
    }

    @Test
    void remainsAreWhatCanBeRead() throws IOException {
        writeAll(OLD);
        writeAll(NEW);
        damage(sstables().get(1), 100);
        TokenRange range = range(quarantined());
        List<Object> ends = new ArrayList<>();
        engine.engine()
                .integrity()
                .remains(
                        NAME,
                        TokenSet.ALL,
                        range.from(),
                        range.to(),
                        Optional.empty(),
                        KEYS,
                        Completion.of(ends::add, ends::add));
        world.settle();
        List<?> remains = assertInstanceOf(List.class, ends.get(0));
        assertEquals(unknown().size(), remains.size());
        Entry first = (Entry) remains.get(0);
        assertEquals(Set.of(OLD), SetRecords.numbers(first.record()));
    }

    @Test
    void aRunThatIsGoneStandsForItsRangeAndTheOthersAreRead() throws IOException {
        writeAll(OLD);
        append(KEYS, NEW);
        flush();
        engine.close(world);
        byte[] content = disk.contents().get(sstables().get(1));
        disk.overwrite(sstables().get(1), new byte[0]);
        engine = SimulatedEngine.open(disk, world, 1 << 20, true);
        table = engine.table(NAME, new SetRecords());
        world.settle();
        assertInstanceOf(CorruptDataException.class, world.answer(table, key(KEYS)));
        assertEquals(1, engine.engine().integrity().quarantined().size());
        for (int i = 0; i < KEYS; i++) {
            assertTrue(world.answer(table, key(i)) instanceof Optional<?> found && found.isPresent(), "key " + i);
        }
        engine.close(world);
        disk.overwrite(sstables().get(1), content);
    }

    /** Nothing is known of it but what the manifest says. */
    @Test
    void aRunWithoutItsIndexIsMergedAwayOnceItsRangeIsHealed() throws IOException {
        writeAll(OLD);
        String file = sstables().get(0);
        engine.close(world);
        damage(file, disk.contents().get(file).length - 20);
        engine = SimulatedEngine.open(disk, world, 1 << 20, true);
        table = engine.table(NAME, new SetRecords());
        world.settle();
        Set<Integer> unknown = unknown();
        assertEquals(KEYS, unknown.size());
        heal(range(quarantined()), entries(unknown, NEW));
        for (int i = 0; i < 4; i++) {
            writeAll(NEW);
        }
        assertFalse(disk.contents().containsKey(file), "it was not merged");
        checkHealed(unknown);
    }

    private void checkHealed(Set<Integer> healed) {
        assertEquals(List.of(), engine.engine().integrity().quarantined());
        for (int i = 0; i < KEYS; i++) {
            Object answer = world.answer(table, key(i));
            Optional<?> record = assertInstanceOf(Optional.class, answer, "key " + i);
            assertEquals(
                    Set.of(healed.contains(i) ? NEW : OLD),
                    SetRecords.numbers((byte[]) record.orElseThrow()),
                    "key " + i);
        }
        assertEquals(KEYS, scanned(TokenRange.LEAST, TokenRange.GREATEST).size());
    }

    private void checkAbsent() {
        assertEquals(List.of(), engine.engine().integrity().quarantined());
        for (int i = 0; i < KEYS; i++) {
            assertEquals(Optional.empty(), world.answer(table, key(i)), "key " + i + " came back");
        }
        assertTrue(scanned(TokenRange.LEAST, TokenRange.GREATEST).size() < KEYS / 2, "a scan brought them back");
    }

    private int heal(TokenRange range, List<Entry> records) {
        List<Object> ends = new ArrayList<>();
        engine.engine().integrity().heal(NAME, range.from(), range.to(), records, Completion.of(ends::add, ends::add));
        world.settle();
        return assertInstanceOf(Integer.class, ends.get(0));
    }

    private static List<Entry> entries(Set<Integer> keys, long number) {
        return keys.stream()
                .map(i -> new Entry(Token.of(key(i)), key(i), SetRecords.of(number)))
                .toList();
    }

    /** The quarantine outlives a power cut until then, and merges must not take away what it speaks of. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHealThatIsNotSyncedLastsOnceMemoryIsWrittenOut(boolean isWrittenOut) throws IOException {
        table = engine.table("quick", new SetRecords(), TableOptions.DEFAULT.with(Durability.WRITTEN));
        writeAll(OLD);
        damage(sstables().get(0), 100);
        Set<Integer> unknown = unknown();
        TokenRange range = range(engine.engine().integrity().quarantined().get(0));
        List<Object> ends = new ArrayList<>();
        engine.engine()
                .integrity()
                .heal("quick", range.from(), range.to(), entries(unknown, NEW), Completion.of(ends::add, ends::add));
        while (ends.isEmpty()) {
            assertTrue(world.step(), "the healing never ended");
        }
        assertEquals(List.of(1), ends);
        assertEquals(List.of(), engine.engine().integrity().quarantined());
        if (isWrittenOut) {
            world.settle();
            for (int run = 0; run < 6; run++) {
                writeAll(NEW);
            }
        }
        reopen();
        assertEquals(
                isWrittenOut ? 0 : 1, engine.engine().integrity().quarantined().size());
    }

    /** Its filter had left the damaged table out; now that might hold the key after all. */
    @Test
    void aReadDuringWhichAnotherFindsDamageIsAnswered() throws IOException {
        writeAll(OLD);
        List<Integer> inOrder = IntStream.range(0, KEYS)
                .boxed()
                .sorted(Comparator.comparing(i -> Token.of(key(i))))
                .toList();
        for (int place = 0; place < KEYS; place += 10) {
            append(inOrder.get(place), NEW);
        }
        flush();
        damage(sstables().get(1), 50);
        Map<Integer, Object> answers = new TreeMap<>();
        for (int place = 0; place < 20; place++) {
            int key = inOrder.get(place == 0 ? 1 : place == 1 ? 0 : place);
            table.read(
                    Token.of(key(key)),
                    key(key),
                    Completion.of(found -> answers.put(key, found), failure -> answers.put(key, failure)));
        }
        world.settle();
        assertEquals(20, answers.size());
        answers.values()
                .forEach(answer -> assertTrue(
                        answer instanceof CorruptDataException || answer instanceof Optional, answer::toString));
    }

    @BeforeEach
    void open() throws IOException {
        start();
        told.clear();
        engine.engine().integrity().listen(told::add);
        table = engine.table(NAME, new SetRecords());
        world.settle();
    }

    private void reopen() throws IOException {
        world.cutPower(disk);
        open();
        assertTrue(engine.events().isEmpty(), engine.events()::toString);
    }

    private void writeAll(long number) {
        for (int i = 0; i < KEYS; i++) {
            append(i, number);
        }
        flush();
    }

    private void append(int i, long number) {
        world.write(table, key(i), SetRecords.of(number));
    }

    private void removeAll() {
        for (int i = 0; i < KEYS; i++) {
            table.remove(Token.of(key(i)), key(i), succeeding());
        }
        settleAndFlush();
    }

    /** Finds the damage by reading all. */
    private QuarantinedRange quarantined() {
        unknown();
        List<QuarantinedRange> ranges = engine.engine().integrity().quarantined();
        assertEquals(1, ranges.size(), ranges::toString);
        return ranges.get(0);
    }

    private static TokenRange range(QuarantinedRange range) {
        return new TokenRange(range.from(), range.to());
    }

    private Set<Integer> unknown() {
        Set<Integer> unknown = new TreeSet<>();
        for (int i = 0; i < KEYS; i++) {
            if (world.answer(table, key(i)) instanceof CorruptDataException) {
                unknown.add(i);
            }
        }
        // Those that a filter kept from the block before it was known.
        for (int i = 0; i < KEYS; i++) {
            if (world.answer(table, key(i)) instanceof CorruptDataException) {
                unknown.add(i);
            }
        }
        return unknown;
    }

    private Object scan(Token from, Token to) {
        return world.<List<Entry>>answer(done -> table.scan(from, to, Optional.empty(), 1024, done));
    }

    private List<?> scanned(Token from, Token to) {
        return assertInstanceOf(List.class, scan(from, to));
    }

    private void damage(String file, int at) throws IOException {
        disk.flip(file, at, random.nextInt(8));
    }
}
