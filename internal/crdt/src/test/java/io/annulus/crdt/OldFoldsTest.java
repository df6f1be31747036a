package io.annulus.crdt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.api.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Counts that an earlier release has folded keep their value, beside that release and across rings. */
class OldFoldsTest {
    private static final long SEEDS = Long.getLong("annulus.seeds", 300);
    private static final byte[] KEY = {1};
    private static final byte[] FIELD = {7};
    private static final byte[] EMPTY = StateCodec.encode(new TypedState(DataType.COUNTER));

    private final OldFolds folds = new OldFolds(Token.of(KEY));
    private final ReleasedFolding release = new ReleasedFolding(folds);
    private SplittableRandom random = new SplittableRandom(1);

    @Test
    void ringsThatFoldedApartAddUpInEitherOrder() {
        byte[] common = written(EMPTY, 8, 10);
        byte[] east = changed(written(common, 1, 1_000), release::fold);
        byte[] west = changed(written(common, 1, 500), release::fold);

        assertEquals(1_580, sum(joined(east, west)));
        assertArrayEquals(joined(east, west), joined(west, east));
        assertEquals(1_580, sum(joined(joined(east, west), west, common)));
        assertEquals(
                1_580,
                sum(StateCodec.encode(TypedState.of(DataType.COUNTER, List.of(joined(east, west), west)))),
                "on the earlier release");
    }

    @Test
    void threeRingsThatFoldResetAndMergeAtRandomCountAsIfNoneHadFolded() {
        for (long seed = 0; seed < SEEDS; seed++) {
            random = new SplittableRandom(seed);
            byte[][] reals = {EMPTY, EMPTY, EMPTY};
            byte[][] models = reals.clone();
            for (int step = 0; step < 40; step++) {
                int ring = random.nextInt(3);
                int other = random.nextInt(3);
                int action = random.nextInt(10);
                if (action < 2) {
                    reals[ring] = changed(reals[ring], release::fold);
                } else if (action < 5) {
                    reals[ring] = joined(reals[ring], reals[other]);
                    models[ring] = joined(models[ring], models[other]);
                } else {
                    Consumer<Count> change = action == 5 ? Count::reset : increment(random.nextInt(100) - 20);
                    reals[ring] = changed(reals[ring], change);
                    models[ring] = changed(models[ring], change);
                }
                assertEquals(sum(models[ring]), sum(reals[ring]), "seed " + seed + ", step " + step);
            }
        }
    }

    @Test
    void bothStepsOfAnEarlierReleaseInTheSameRingKeepTheValueBesideOtherChanges() {
        for (long seed = 0; seed < SEEDS; seed++) {
            random = new SplittableRandom(seed);
            byte[] real = EMPTY;
            byte[] model = EMPTY;
            for (int step = 0; step < 12; step++) {
                byte[] retired = changed(real, step % 2 == 0 ? release::fold : release::removeFolded);
                byte[][] reals = {real, retired};
                byte[][] models = {model, model};
                for (int left = random.nextInt(6); left > 0; left--) {
                    Consumer<Count> change = random.nextInt(8) == 0 ? Count::reset : increment(random.nextInt(9) - 3);
                    int side = random.nextInt(2);
                    reals[side] = changed(reals[side], change);
                    models[side] = changed(models[side], change);
                }
                real = reals[0] == real ? reals[1] : joined(reals);
                model = joined(models);
                assertEquals(sum(model), sum(real), "seed " + seed + ", step " + step);
            }
        }
    }

    @Test
    void writersThatWereRemovedBeforeTheRingsPartedCountOnce() {
        byte[] common = removed(written(EMPTY, 8, 10));
        byte[] east = changed(written(common, 7, 100), release::fold);
        byte[] west = changed(written(common, 7, 1_000), release::fold);

        assertEquals(7_780, sum(joined(east, west)));
        assertEquals(0, sum(joined(changed(joined(east, west), Count::reset), east, west)));
    }

    @Test
    void aHalfFoldedCountAddsToAnUnrelatedOneWhoseWritersWereRemoved() {
        assertEquals(780, sum(joined(removed(written(EMPTY, 8, 10)), changed(written(EMPTY, 7, 100), release::fold))));
    }

    @Test
    void whereRingsFoldAndRemoveAtRandomEveryJoinIsExactOrAConflict() {
        int[] joins = new int[2];
        for (long seed = 0; seed < 3 * SEEDS; seed++) {
            random = new SplittableRandom(seed);
            byte[][] reals = {EMPTY, EMPTY};
            byte[][] models = reals.clone();
            for (int step = 0; step < 20; step++) {
                int ring = random.nextInt(2);
                int action = random.nextInt(10);
                if (action < 3) {
                    reals[ring] = changed(reals[ring], action == 0 ? release::removeFolded : release::fold);
                } else if (action >= 6) {
                    Consumer<Count> change = action == 6 ? Count::reset : increment(1 + random.nextInt(1 << 30));
                    reals[ring] = changed(reals[ring], change);
                    models[ring] = changed(models[ring], change);
                } else if (isConflict(reals[1 - ring], reals[ring])) {
                    joins[0]++;
                } else {
                    joins[1]++;
                    reals[ring] = joined(reals);
                    models[ring] = joined(models);
                }
                assertEquals(sum(models[ring]), sum(reals[ring]), "seed " + seed + ", step " + step);
            }
        }
        assertTrue(joins[0] > 100 && joins[1] > 5 * joins[0], Arrays.toString(joins));
    }

    @Test
    void aFieldThatBothRingsRemovedStaysRemoved() {
        byte[] common = written(EMPTY, 8, 10);
        Consumer<Count> foldAndReset = count -> {
            release.fold(count);
            count.reset();
        };

        byte[] both =
                joined(changed(written(common, 1, 5), foldAndReset), changed(written(common, 1, 6), foldAndReset));

        assertEquals(List.of(), StateCodec.decode(both).view());
    }

    @Test
    void anApplicationMayUseTheIdOfTheSum() {
        byte[] first = changed(EMPTY, count -> count.counted.add(OldFolds.SUM, 1, 5));
        byte[] second = changed(EMPTY, count -> count.counted.add(OldFolds.SUM, 2, 5));

        assertEquals(10, sum(joined(first, second, first)));
    }

    @Test
    void theEarlierReleaseFoldsNoNewWriter() {
        long old = folds.withCheck(random.nextLong());

        assertTrue(folds.isFoldable(old));
        assertFalse(folds.isFoldable(folds.newId(old)));
    }

    private static boolean isConflict(byte[] imported, byte[] held) {
        return FoldConflicts.arePossible(KEY, List.of(imported))
                && FoldConflicts.exist(KEY, List.of(imported), List.of(held));
    }

    private Consumer<Count> increment(long delta) {
        long writer = folds.withCheck(random.nextLong());
        return count -> count.counted.add(writer, 1, delta);
    }

    private byte[] written(byte[] state, int writers, long delta) {
        return writers == 0 ? state : written(changed(state, increment(delta)), writers - 1, delta);
    }

    private byte[] removed(byte[] state) {
        return changed(changed(state, release::fold), release::removeFolded);
    }

    private static byte[] changed(byte[] state, Consumer<Count> change) {
        TypedState opened = StateCodec.decode(state);
        change.accept(opened.countOf(FIELD));
        return StateCodec.encode(opened);
    }

    private static byte[] joined(byte[]... states) {
        return StateCodec.encode(TypedState.of(KEY, DataType.COUNTER, Arrays.asList(states)));
    }

    private static long sum(byte[] state) {
        return StateCodec.decode(state).countOf(FIELD).sum();
    }
}
