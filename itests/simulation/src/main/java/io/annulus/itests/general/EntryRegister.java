package io.annulus.itests.general;

import io.annulus.itests.general.EntryCall.Kind;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches an order in which connected calls behave as on one register (Wing and Gong, with memoization). The first value is unknown. A conflict
 * counts as one more value, which only an unsettled write can cause.
 */
final class EntryRegister {

    private static final String UNKNOWN = "?";
    private static final String ABSENT = "";
    private static final String CONFLICT = "!";

    /** @param taken the calls, and after them the unsettled writes, that have taken effect */
    private record State(BitSet taken, String value) {}

    private final List<EntryCall> calls;
    private final List<EntryCall> unsettled;
    private final Set<State> visited = new HashSet<>();
    private int furthest;

    /**
     * @param calls successful ones, in the order of their starts
     * @param unsettled writes that may take effect at any time after their start, or never; in the same order
     */
    EntryRegister(List<EntryCall> calls, List<EntryCall> unsettled) {
        this.calls = calls;
        this.unsettled = unsettled;
    }

    /** The first call that no order includes. */
    Optional<EntryCall> obstacle() {
        return search(new BitSet(), UNKNOWN) ? Optional.empty() : Optional.of(calls.get(furthest));
    }

    private boolean search(BitSet taken, String value) {
        int first = taken.nextClearBit(0);
        if (first >= calls.size()) {
            return true;
        }
        if (!visited.add(new State(taken, value))) {
            return false;
        }
        furthest = Math.max(furthest, first);
        long deadline = Long.MAX_VALUE;
        int limit = first;
        for (; limit < calls.size() && calls.get(limit).start < deadline; limit = taken.nextClearBit(limit + 1)) {
            deadline = Math.min(deadline, calls.get(limit).end);
        }
        for (int i = first; i < Math.min(limit, calls.size()); i = taken.nextClearBit(i + 1)) {
            if (!waitsInQueue(taken, i) && apply(with(taken, i), value, calls.get(i), deadline)) {
                return true;
            }
        }
        return false;
    }

    private boolean waitsInQueue(BitSet taken, int index) {
        for (int i = taken.nextClearBit(0); i < index; i = taken.nextClearBit(i + 1)) {
            if (calls.get(i).isQueuedBefore(calls.get(index))) {
                return true;
            }
        }
        return false;
    }

    /** An unsettled write matters only if it is read, so it takes effect just before a call that needs it. */
    private boolean apply(BitSet taken, String value, EntryCall call, long deadline) {
        if (call.isPlainWrite()) {
            return search(taken, written(call));
        }
        String needed = call.seen.size() > 1 ? CONFLICT : String.join("", call.seen);
        String next = call.kind == Kind.GET ? needed : written(call);
        if (value.equals(needed) || value.equals(UNKNOWN)) {
            return search(taken, next);
        }
        for (int i = 0; i < unsettled.size() && unsettled.get(i).start < deadline; i++) {
            boolean provides = needed.equals(CONFLICT)
                    ? unsettled.get(i).value.isPresent()
                    : !taken.get(calls.size() + i) && written(unsettled.get(i)).equals(needed);
            if (provides) {
                if (search(needed.equals(CONFLICT) ? taken : with(taken, calls.size() + i), next)) {
                    return true;
                }
                break;
            }
        }
        // Another owner has ordered an unsettled update, which a get has found between this update's read and its
        // write.
        return call.kind == Kind.UPDATE
                && unsettled.stream().anyMatch(write -> write.kind == Kind.UPDATE && write.start < deadline)
                && search(taken, CONFLICT);
    }

    private static String written(EntryCall write) {
        return write.value.orElse(ABSENT);
    }

    private static BitSet with(BitSet taken, int index) {
        BitSet more = (BitSet) taken.clone();
        more.set(index);
        return more;
    }
}
