package io.annulus.replication.type;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Increment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Both steps of retirement keep the value, whatever is changed beside them. */
class WriterRetirementTest {
    private static final Token KEY = Token.of(new byte[] {1});
    private static final byte[] FIELD = {7};
    private static final int WRITERS = 10;

    private final List<Writer> writers = new ArrayList<>();
    private SplittableRandom random;

    @Test
    void concurrentIncrementsAndResetsCountAsWithoutRetirement() {
        for (long seed = 0; seed < 500; seed++) {
            begin(seed);
            byte[] real = StateCodec.encode(new TypedState(DataType.COUNTER));
            byte[] model = real;
            for (int step = 0; step < 12; step++) {
                byte[] retired = (step % 2 == 0
                                ? WriterRetirement.folded(KEY, real)
                                : WriterRetirement.withoutFolded(KEY, real))
                        .orElse(real);
                // Some changes start from the state before the step, and some from the one after it.
                byte[][] reals = {real, retired};
                byte[][] models = {model, model};
                for (int change = random.nextInt(12); change > 0; change--) {
                    int who = random.nextInt(WRITERS);
                    Change next = random.nextInt(15) == 0
                            ? new Change.Clear()
                            : new Change.Add(FIELD, random.nextInt(100) - 20);
                    int side = (who + step) % 2;
                    models[side] = changed(models[side], writers.get(who).copy(), next);
                    reals[side] = changed(reals[side], writers.get(who), next);
                    if (random.nextInt(3) == 0) {
                        writers.set(who, new Writer(WriterRetirement.newId(random.nextLong(), KEY)));
                    }
                }
                real = reals[0] == real ? reals[1] : joined(reals);
                model = joined(models);
                assertEquals(sum(model), sum(real), "seed " + seed + ", step " + step);
            }
            assertEquals(sum(model), sum(retired(real)), "seed " + seed);
            byte[] cleared = retired(changed(real, writers.get(0), new Change.Clear()));
            assertEquals(List.of(), StateCodec.decode(cleared).view(), "seed " + seed);
            assertFalse(WriterRetirement.hasMoreThan(1, KEY, cleared), "seed " + seed);
        }
    }

    @Test
    void aRegisterKeepsItsValueAndLosesItsOldWriters() {
        begin(1);
        byte[] state = StateCodec.encode(new TypedState(DataType.REGISTER));
        for (int i = 0; i < WRITERS; i++) {
            state = changed(state, writers.get(i), new Change.Put(FIELD, new byte[] {(byte) i}));
        }
        assertTrue(WriterRetirement.hasMoreThan(6, KEY, state));

        TypedState after = StateCodec.decode(retired(state));

        assertEquals(Set.of(writers.get(WRITERS - 1).id), after.fields.seen.origins());
        assertArrayEquals(new byte[] {WRITERS - 1}, after.view().get(0).values().get(0));
    }

    @Test
    void anApplicationsIncrementStillCountsOnceAndACopyUnderAnotherKeyStaysAsItIs() {
        begin(2);
        Change once = new Change.AddOnce(FIELD, new Increment(42, 1, 100));
        byte[] state = changed(StateCodec.encode(new TypedState(DataType.COUNTER)), writers.get(0), once);
        for (Writer writer : writers) {
            state = changed(state, writer, new Change.Add(FIELD, 1));
        }

        assertEquals(100 + WRITERS, sum(changed(retired(state), writers.get(0), once)));
        assertEquals(Optional.empty(), WriterRetirement.folded(Token.of(new byte[] {2}), state));
    }

    private static byte[] joined(byte[][] states) {
        return StateCodec.encode(TypedState.of(DataType.COUNTER, List.of(states)));
    }

    private void begin(long seed) {
        random = new SplittableRandom(seed);
        writers.clear();
        random.longs(WRITERS).forEach(id -> writers.add(new Writer(WriterRetirement.newId(id, KEY))));
    }

    private static byte[] retired(byte[] state) {
        byte[] folded = WriterRetirement.folded(KEY, state).orElse(state);
        return WriterRetirement.withoutFolded(KEY, folded).orElse(folded);
    }

    private static byte[] changed(byte[] state, Writer writer, Change change) {
        Composition composition = new Composition(StateCodec.decode(state), writer, 0);
        composition.apply(List.of(change));
        return StateCodec.encode(composition.state);
    }

    private static long sum(byte[] state) {
        return StateCodec.decode(state).countOf(FIELD).sum();
    }
}
