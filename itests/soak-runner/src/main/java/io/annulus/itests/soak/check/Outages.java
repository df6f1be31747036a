package io.annulus.itests.soak.check;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the nodes through which most calls have failed for 15 s. Every node then owes an alarm. Any thread. */
public final class Outages {
    private static final long PART_MILLIS = 5_000;
    private static final int PARTS = 3;
    private static final int MIN_CALLS = 3;

    private record Call(long millis, boolean hasFailed) {}

    private final Map<String, Deque<Call>> calls = new TreeMap<>();
    private final Map<String, Long> alarmedMillis = new HashMap<>();

    /** Takes the result of a look at a node's list. Returns whether it had an alarm in the last 5 s, because an alarm ends at once with its cause. */
    public synchronized boolean hasAlarmed(String node, boolean hasAlarm, long millis) {
        if (hasAlarm) {
            alarmedMillis.put(node, millis);
        }
        return alarmedMillis.containsKey(node) && millis - alarmedMillis.get(node) < PART_MILLIS;
    }

    public synchronized void called(String node, boolean hasFailed, long millis) {
        calls.computeIfAbsent(node, any -> new ArrayDeque<>()).add(new Call(millis, hasFailed));
    }

    /** Most calls must have failed in each third of the time, so that a short burst does not count. */
    public synchronized List<String> failingNodes(long millis) {
        calls.values().forEach(recent -> recent.removeIf(call -> millis - call.millis() >= PARTS * PART_MILLIS));
        calls.values().removeIf(Deque::isEmpty);
        return calls.keySet().stream()
                .filter(node -> IntStream.range(0, PARTS)
                        .allMatch(part -> mostFail(calls.get(node).stream()
                                .filter(call -> (millis - call.millis()) / PART_MILLIS == part)
                                .toList())))
                .toList();
    }

    private static boolean mostFail(List<Call> part) {
        return part.size() >= MIN_CALLS
                && 2 * part.stream().filter(Call::hasFailed).count() > part.size();
    }
}
