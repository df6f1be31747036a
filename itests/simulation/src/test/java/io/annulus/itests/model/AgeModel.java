package io.annulus.itests.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The part that {@link ForgettingModel} takes for granted: that the value of a stale holder is recognized as old. One value reaches no owner, and
 * is deleted by its context. The writer, the deleter and the holder each have any clock, and any earlier time as their last confirmed one.
 */
record AgeModel(Set<Rule> rules) {

    private static final int NONE = -1;
    private static final int LAST = 8;
    private static final int KEEP = 2;

    enum Rule {
        A_VALUE_AGES_FROM_THE_LAST_CONFIRMED_TIME,
        AN_UNCONFIRMED_TOMBSTONE_IS_SEALED,
        A_HOLDER_LEARNS_THE_HORIZON
    }

    /**
     * Each time is {@link #NONE} until its event has happened.
     *
     * @param value the time from which the value ages
     * @param tombstone the same for the tombstone
     * @param horizon what the purge has announced
     */
    record State(int now, int value, int tombstone, boolean needsSeal, int horizon) {}

    List<State> firsts() {
        return List.of(new State(0, NONE, NONE, false, NONE));
    }

    /** Whether a holder with some clock would pass the value unchecked after the purge. */
    boolean isBad(State state) {
        int learned = rules.contains(Rule.A_HOLDER_LEARNS_THE_HORIZON) ? state.horizon : NONE;
        return state.horizon != NONE && anyClock().anyMatch(clock -> state.value > Math.max(learned, clock - KEEP / 2));
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        int now = state.now;
        if (now < LAST) {
            next.add(new State(now + 1, state.value, state.tombstone, state.needsSeal, state.horizon));
        }
        if (state.value == NONE) {
            (rules.contains(Rule.A_VALUE_AGES_FROM_THE_LAST_CONFIRMED_TIME)
                            ? IntStream.rangeClosed(0, now)
                            : anyClock())
                    .forEach(time -> next.add(new State(now, time, NONE, false, NONE)));
        } else if (state.tombstone == NONE) {
            boolean needsSeal = rules.contains(Rule.AN_UNCONFIRMED_TOMBSTONE_IS_SEALED);
            next.add(new State(now, state.value, now, false, NONE));
            anyClock().forEach(clock -> next.add(new State(now, state.value, clock, needsSeal, NONE)));
        } else if (state.needsSeal) {
            next.add(new State(now, state.value, Math.max(now, state.tombstone), false, NONE));
        } else if (state.tombstone <= now - KEEP) {
            next.add(new State(now, state.value, state.tombstone, false, state.tombstone));
        }
        return next;
    }

    private static IntStream anyClock() {
        return IntStream.rangeClosed(0, 2 * LAST);
    }
}
