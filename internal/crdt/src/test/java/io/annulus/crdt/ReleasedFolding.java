package io.annulus.crdt;

import static io.annulus.crdt.OldFolds.RESET_SUM;
import static io.annulus.crdt.OldFolds.SUM;
import static io.annulus.crdt.OldFolds.TWIN;

import io.annulus.crdt.Tallies.Tally;
import java.util.List;

/** The two steps in which the release with format 8 retires the writers of a count. */
final class ReleasedFolding {
    private final OldFolds ids;

    ReleasedFolding(OldFolds ids) {
        this.ids = ids;
    }

    void fold(Count count) {
        List<Long> writers = foldable(count);
        if (writers.isEmpty()) {
            return;
        }
        boolean wasLive = count.isLive();
        long counted = count.counted.sum();
        long reset = count.reset.sum();
        for (long writer : writers) {
            if (holdTheSame(count.reset, writer ^ TWIN, count.counted, writer ^ TWIN)) {
                mirror(count.reset, writer);
            }
            mirror(count.counted, writer);
        }
        long resetSum = reset - count.reset.sum();
        if (resetSum != 0) {
            long number = count.counted.last(RESET_SUM) + 1;
            count.counted.add(RESET_SUM, number, resetSum);
            count.reset.add(RESET_SUM, number, resetSum);
        }
        if (wasLive) {
            count.counted.add(SUM, count.counted.last(SUM) + 1, counted - count.counted.sum());
        }
    }

    void removeFolded(Count count) {
        for (long writer : foldable(count)) {
            if (holdTheSame(count.counted, writer, count.counted, writer ^ TWIN)
                    && holdTheSame(count.reset, writer, count.reset, writer ^ TWIN)) {
                for (Tallies tallies : List.of(count.counted, count.reset)) {
                    tallies.writers.remove(writer);
                    tallies.writers.remove(writer ^ TWIN);
                }
            }
        }
    }

    private List<Long> foldable(Count count) {
        return count.counted.writers.keySet().stream().filter(ids::isFoldable).toList();
    }

    private static void mirror(Tallies tallies, long writer) {
        Tally tally = tallies.writers.get(writer);
        if (tally != null) {
            Tally negated = new Tally();
            negated.upTo = tally.upTo;
            negated.sum = -tally.sum;
            tally.above.forEach((number, delta) -> negated.above.put(number, -delta));
            Tallies twin = new Tallies();
            twin.writers.put(writer ^ TWIN, negated);
            tallies.join(twin);
        }
    }

    private static boolean holdTheSame(Tallies tallies, long writer, Tallies others, long other) {
        Tally one = tallies.writers.getOrDefault(writer, new Tally());
        Tally two = others.writers.getOrDefault(other, new Tally());
        return one.upTo == two.upTo && one.above.keySet().equals(two.above.keySet());
    }
}
