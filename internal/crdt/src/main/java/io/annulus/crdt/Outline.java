package io.annulus.crdt;

import io.annulus.api.ring.Token;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a node remembers of a large set, so that it can add new elements without a read. An element that may be there already needs the
 * read, because its addition must replace the earlier ones. Confined to one batch at a time.
 */
final class Outline {
    private final int[] known;
    private final Set<Integer> added = new HashSet<>();
    private DeltaBudget budget;

    Outline(TypedState set, DeltaBudget budget) {
        this.known = set.fields.fields.keySet().stream()
                .mapToInt(Outline::hash)
                .sorted()
                .toArray();
        this.budget = budget;
    }

    DeltaBudget budget() {
        return budget;
    }

    /** Whether all changes add elements that the set certainly lacked. */
    boolean areNew(List<WaitingChange> changes) {
        return changes.stream()
                .allMatch(waiting -> waiting.type() == DataType.SET
                        && waiting.change() instanceof Change.Put put
                        && isNew(hash(put.field())));
    }

    /** Notes a delta that was written. */
    void wrote(TypedState delta, DeltaBudget left) {
        delta.fields.fields.keySet().forEach(element -> added.add(hash(element)));
        budget = left;
    }

    /** About the heap that it takes. */
    long bytes() {
        return (long) Integer.BYTES * known.length + 64L * added.size();
    }

    private boolean isNew(int hash) {
        return Arrays.binarySearch(known, hash) < 0 && !added.contains(hash);
    }

    private static int hash(byte[] element) {
        return (int) Token.of(element).low();
    }
}
