package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.spi.storage.Table;
import io.annulus.storage.testkit.SetRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which runs a lookup asks if records have no ranks. */
class CompleteRecordsTest extends EngineFixture {

    private static final byte[] KEY = "key".getBytes(StandardCharsets.UTF_8);

    /** So many numbers go into a value file. */
    private static final int LARGE = 100;

    private Table table;

    @BeforeEach
    void writeTwoRuns() throws IOException {
        table = start().table("data", new SetRecords());
        append(1);
        settleAndFlush();
        append(2);
        settleAndFlush();
    }

    @Test
    void aRecordThatHoldsAllOfTheRunsEndsLaterLookups() {
        append(1, 2, 3);
        assertEquals(Set.of(1L, 2L, 3L), read());
        long asked = asked();

        append(4);

        assertEquals(Set.of(1L, 2L, 3L, 4L), read());
        assertEquals(asked, asked());
    }

    @Test
    void aRecordThatLacksAPartIsJoinedEachTime() {
        append(2, 3);

        assertEquals(Set.of(1L, 2L, 3L), read());
        assertEquals(Set.of(1L, 2L, 3L), read());
    }

    @Test
    void theNextMemtableIsJoinedWithTheRunsAgain() {
        append(1, 2, 3);
        read();
        settleAndFlush();

        append(4);

        assertEquals(Set.of(1L, 2L, 3L, 4L), read());
    }

    @Test
    void aLargeRecordThatHoldsAllOfTheRunsEndsLookupsAfterItsFlush() throws IOException {
        keepOlderRunsApart();
        append(LongStream.rangeClosed(1, LARGE).toArray());
        settleAndFlush();
        engine.close(world);
        table = start().table("data", new SetRecords());

        assertEquals(3, sstables().size());
        assertEquals(LARGE, read().size());
        assertEquals(1, asked());
    }

    @Test
    void aLargeRecordThatLacksAPartIsJoinedAfterItsFlush() {
        keepOlderRunsApart();
        append(LongStream.rangeClosed(2, LARGE).toArray());
        settleAndFlush();

        assertEquals(LARGE, read().size());
    }

    @Test
    void aLargeRecordDoesNotHideAMemtableThatIsFlushedJustBeforeIt() {
        keepOlderRunsApart();
        append(LARGE + 1);
        engine.engine().flush();
        world.settleLog();
        append(LongStream.rangeClosed(1, LARGE).toArray());
        settleAndFlush();

        assertEquals(LARGE + 1, read().size());
    }

    /** Compaction leaves a large run alone beside a small new one. */
    private void keepOlderRunsApart() {
        IntStream.range(0, 1_000).forEach(number -> {
            submit(table, number);
            world.settleLog();
        });
        settleAndFlush();
    }

    private void append(long... numbers) {
        table.append(Token.of(KEY), KEY, SetRecords.of(numbers), recorded());
        world.settleLog();
    }

    private Set<Long> read() {
        return SetRecords.numbers(world.read(table, KEY).orElseThrow());
    }

    private long asked() {
        return engine.engine().figures().reads().asked();
    }
}
