package io.annulus.api;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The siblings of a {@link ReadResult.Found}, together with the values that were passed over. The record was released with four components, and a
 * fifth would break programs that match it with a record pattern. Immutable.
 */
final class CurrentSiblings extends AbstractList<Sibling> implements RandomAccess {

    private final List<Sibling> current;
    private final List<Sibling> passedOver;

    private CurrentSiblings(List<Sibling> current, List<Sibling> passedOver) {
        this.current = current;
        this.passedOver = passedOver;
    }

    /** An immutable copy of {@code current} that carries exactly these passed-over values. */
    static List<Sibling> of(List<Sibling> current, List<Sibling> passedOver) {
        return passedOver.isEmpty()
                ? List.copyOf(current)
                : new CurrentSiblings(List.copyOf(current), List.copyOf(passedOver));
    }

    static List<Sibling> passedOver(List<Sibling> siblings) {
        return siblings instanceof CurrentSiblings carrier ? carrier.passedOver : List.of();
    }

    @Override
    public Sibling get(int index) {
        return current.get(index);
    }

    @Override
    public int size() {
        return current.size();
    }
}
