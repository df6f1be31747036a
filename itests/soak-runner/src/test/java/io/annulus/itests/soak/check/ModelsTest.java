package io.annulus.itests.soak.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ModelsTest {
    private static final String FINE = "fine";

    private final KeyModel key = new KeyModel();

    @Test
    void anAgeIsUncertainOnlyByTheJumpOfTheClock() {
        Moment put = new Moment(0, 100_000);
        for (long jump : new long[] {0, 57_000, -57_000}) {
            Moment read = new Moment(3_000, 103_000 + jump);
            assertEquals(jump < 0 ? -54_000 : 3_000, read.leastMillisSince(put));
            assertEquals(jump > 0 ? 60_000 : 3_000, read.mostMillisSince(put));
        }
    }

    @Test
    void onlyTheAcknowledgedVersionMayBeRead() {
        key.wrote(1, Ending.STRICT, 10);
        key.wrote(2, Ending.STRICT, 20);
        key.wrote(3, Ending.REFUSED, 30);

        assertEquals(FINE, read(2L));
        assertEquals(Violation.LOST, read());
        assertEquals(Violation.LOST, read(1L));
        assertEquals(Violation.LOST, read(3L));
        assertEquals(Violation.RESURRECTED, read(1L, 2L));
        assertEquals(Violation.CORRUPT, read(-1L));
    }

    @Test
    void deletedValueMustNotReturn() {
        key.wrote(1, Ending.STRICT, 10);
        key.wrote(KeyModel.ABSENT, Ending.STRICT, 20);

        assertEquals(FINE, read());
        assertEquals(Violation.RESURRECTED, read(1L));
    }

    @Test
    void unknownWriteMayShowButDoesNotReplaceAMuchLaterOne() {
        key.wrote(1, Ending.STRICT, 10);
        key.wrote(2, Ending.UNKNOWN, 20);
        assertEquals(List.of(FINE, FINE, Violation.LOST), List.of(read(1L), read(2L), read()));

        key.wrote(3, Ending.STRICT, 60_000);
        assertEquals(List.of(FINE, Violation.LOST), List.of(read(3L), read(2L)));
    }

    @Test
    void sloppyWriteMustShowOnceHintsAreDelivered() {
        key.wrote(1, Ending.STRICT, 10);
        key.wrote(2, Ending.WEAK, 20);

        assertEquals(FINE, kind(key.read(List.of(1L), 20)));
        assertEquals(Violation.LOST, kind(key.read(List.of(1L), 21)));

        key.wrote(KeyModel.ABSENT, Ending.STRICT, 30);
        assertEquals(List.of(Violation.RESURRECTED, Violation.RESURRECTED), List.of(read(1L), read(2L)));
    }

    @Test
    void counterLiesBetweenAcknowledgedAndPossibleIncrements() {
        CounterModel counter = new CounterModel();
        for (Ending ending : Ending.values()) {
            counter.begin();
            counter.end(ending, 10);
        }

        assertEquals(1, counter.floor(10));
        assertEquals(
                List.of(Violation.MISCOUNTED, FINE, FINE, Violation.MISCOUNTED),
                LongStream.rangeClosed(1, 4)
                        .mapToObj(value -> kind(counter.read(counter.floor(11), value)))
                        .toList());
    }

    @Test
    void tokensRiseAndOnlyTheLatestIsValid() {
        LockModel lock = new LockModel();

        assertEquals(FINE, kind(lock.granted(lock.highest(), 7)));
        assertEquals(FINE, kind(lock.stillValid(lock.highest(), 7)));
        assertEquals(Violation.LOCK, kind(lock.granted(0, 7)));
        assertEquals(Violation.LOCK, kind(lock.granted(lock.highest(), 6)));
        assertEquals(Violation.LOCK, kind(lock.stillValid(lock.highest(), 6)));
    }

    private String read(Long... versions) {
        return kind(key.read(List.of(versions), 0));
    }

    private static String kind(Optional<Violation> violation) {
        return violation.map(Violation::kind).orElse(FINE);
    }
}
