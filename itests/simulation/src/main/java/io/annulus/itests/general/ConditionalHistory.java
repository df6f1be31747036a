package io.annulus.itests.general;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operations on one key, and a search for an order in which they are linearizable (Wing and Gong, with Lowe's memoization). Every
 * written value is unique. The search knows nothing about versions, which are checked against the values separately.
 */
public final class ConditionalHistory {
    /** The value of a key that has none. */
    public static final long ABSENT = 0;

    /** The condition of an unconditional write. */
    public static final long ANY = -1;

    /** One call. It stays unknown until it is marked otherwise. */
    public static final class Call {
        private final long start;
        private long expected;
        private final long written;
        private long end = Long.MAX_VALUE;
        private OptionalLong saw = OptionalLong.empty();
        private boolean isVoid;
        private boolean isRefused;

        private Call(long start, long expected, long written) {
            this.start = start;
            this.expected = expected;
            this.written = written;
        }

        @Override
        public String toString() {
            return start + ".." + (end == Long.MAX_VALUE ? "?" : end)
                    + (saw.isPresent()
                            ? " saw " + saw.getAsLong()
                            : " " + expected + (isRefused ? " refused" : "->" + written));
        }
    }

    private record Position(BitSet done, long value) {}

    private final List<Call> calls = new ArrayList<>();
    private final Map<Long, Long> valuesByVersion = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long clock;
    private long latestVersion;

    /** A write, or a read if it is later marked as {@linkplain #saw having seen} a value. */
    public Call begin(long expected, long written) {
        calls.add(new Call(++clock, expected, written));
        return calls.get(calls.size() - 1);
    }

    /** The function of an update was called with a value. Only its last call may take effect. */
    void expects(Call call, long value) {
        call.expected = value;
    }

    /** The greatest version of any completed call. A write that begins now must get a greater one. */
    public long latestVersion() {
        return latestVersion;
    }

    public void applied(Call call, long version, long earlierVersion) {
        call.end = ++clock;
        if (version <= earlierVersion) {
            violations.add(call + " got version " + version + " after version " + earlierVersion);
        }
        note(version, call.written);
    }

    /** A write that returns no version. */
    void applied(Call call) {
        call.end = ++clock;
    }

    /** A refused condition that returns no value. */
    void refused(Call call) {
        call.end = ++clock;
        call.isRefused = true;
    }

    /** A read, or a refused condition. */
    public void saw(Call call, long value, long version) {
        sawValue(call, value);
        if (call.expected == value) {
            violations.add(call + " was refused although its condition held");
        }
        if (value != ABSENT) {
            note(version, value);
        }
    }

    /** A read that returns no version. */
    void sawValue(Call call, long value) {
        call.end = ++clock;
        call.saw = OptionalLong.of(value);
    }

    public void notApplied(Call call) {
        call.isVoid = true;
    }

    public long completed() {
        return calls.stream().filter(call -> call.end != Long.MAX_VALUE).count();
    }

    public List<String> violations() {
        List<Call> relevant = relevant();
        return isLinearizable(relevant)
                ? violations
                : Stream.concat(violations.stream(), Stream.of("not linearizable: " + relevant))
                        .toList();
    }

    private void note(long version, long value) {
        latestVersion = Math.max(latestVersion, version);
        if (valuesByVersion.computeIfAbsent(version, any -> value) != value) {
            violations.add("version " + version + " names two values");
        }
    }

    /** An unknown write of a value that nobody saw or expected can be placed after everything else, unless it may have caused a refusal. */
    private List<Call> relevant() {
        Set<Long> noticed = new HashSet<>(Set.of(ABSENT));
        calls.forEach(call -> noticed.add(call.saw.orElse(call.expected)));
        long lastRefusal = calls.stream()
                .filter(call -> call.isRefused)
                .mapToLong(call -> call.end)
                .max()
                .orElse(0);
        return calls.stream()
                .filter(call -> !call.isVoid
                        && (call.end != Long.MAX_VALUE || noticed.contains(call.written) || call.start < lastRefusal))
                .toList();
    }

    private static boolean isLinearizable(List<Call> calls) {
        Deque<Position> open = new ArrayDeque<>(List.of(new Position(new BitSet(), ABSENT)));
        Set<Position> seen = new HashSet<>(open);
        while (!open.isEmpty()) {
            Position at = open.pop();
            long firstEnd = IntStream.range(0, calls.size())
                    .filter(i -> !at.done().get(i))
                    .mapToLong(i -> calls.get(i).end)
                    .min()
                    .orElse(Long.MAX_VALUE);
            if (firstEnd == Long.MAX_VALUE) {
                return true;
            }
            for (int i = at.done().nextClearBit(0);
                    i < calls.size() && calls.get(i).start < firstEnd;
                    i = at.done().nextClearBit(i + 1)) {
                Call call = calls.get(i);
                if (call.saw.isPresent()
                        ? call.saw.getAsLong() == at.value()
                        : call.expected == ANY || (call.expected == at.value()) != call.isRefused) {
                    BitSet done = (BitSet) at.done().clone();
                    done.set(i);
                    Optional.of(new Position(done, call.saw.isPresent() || call.isRefused ? at.value() : call.written))
                            .filter(seen::add)
                            .ifPresent(open::push);
                }
            }
        }
        return false;
    }
}
