package io.annulus.benchmarks.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks a history of increments. Each written value names its predecessor, so the last value gives the only possible order. The history is
 * linearizable if all acknowledged writes and all values seen lie on that chain, no failed write does, and the order respects real time.
 */
final class ChainCheck {
    private static final int MOST_REPORTED = 20;

    private final Map<String, Call> writes = new HashMap<>();
    private final Set<String> chain = new HashSet<>(Set.of(""));
    private final List<String> violations = new ArrayList<>();
    private final long total;
    private long acknowledged;

    /** @param calls in the order of their times */
    ChainCheck(List<Call> calls) {
        calls.stream()
                .filter(call -> call.isInvoke() && !call.written().isEmpty())
                .forEach(call -> writes.put(call.written(), call));
        String last = calls.stream()
                .filter(call -> !call.isInvoke() && !call.seen().equals(Call.NOTHING))
                .map(Call::seen)
                .max(Comparator.comparingLong(Call::countOf))
                .orElse("");
        total = Call.countOf(last);
        for (String value = last;
                writes.containsKey(value);
                value = writes.get(value).seen()) {
            chain.add(value);
        }
        Map<String, Long> floors = new HashMap<>();
        long highest = 0;
        for (Call call : calls) {
            if (call.isInvoke()) {
                floors.put(call.process(), highest);
            } else {
                highest = Math.max(highest, check(call, floors.get(call.process())));
            }
        }
    }

    /** The last count. */
    long total() {
        return total;
    }

    long acknowledged() {
        return acknowledged;
    }

    List<String> violations() {
        return violations;
    }

    /** Returns the count that the call has seen, or 0. The floor is the highest count that was seen before it began. */
    private long check(Call end, long floor) {
        boolean isWrite = !end.written().isEmpty();
        require(
                !(end.type().equals("fail") && isWrite && chain.contains(end.written())),
                "a failed write took effect",
                end);
        if (end.seen().equals(Call.NOTHING)) {
            return 0;
        }
        boolean isApplied = isWrite && end.type().equals("ok");
        long count = Call.countOf(end.seen());
        acknowledged += isApplied ? 1 : 0;
        require(chain.contains(end.seen()), "a value was lost", end);
        require(count >= floor + (isApplied ? 1 : 0), "an old value was used", end);
        require(
                !writes.containsKey(end.seen()) || writes.get(end.seen()).nanos() <= end.nanos(),
                "a value was seen before it was written",
                end);
        require(
                !isWrite || !writes.get(end.written()).seen().equals(end.seen()),
                "a condition that held was refused",
                end);
        return count;
    }

    private void require(boolean holds, String violation, Call call) {
        if (!holds && violations.size() < MOST_REPORTED) {
            violations.add(violation + ": " + call.json());
        }
    }
}
