package io.annulus.itests.resp;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether the calls on one key are linearizable. SET NX writes a multiple of {@link #BASE} that no other call writes, and nothing
 * deletes, so each value shows how many writes came before it. The check gives each of these writes the earliest possible moment.
 */
final class CounterHistory {
    static final long BASE = 1_000_000;

    enum Kind {
        READ,
        SET,
        SET_REFUSED,
        SET_UNKNOWN,
        INCR,
        INCR_UNKNOWN,
        NOT_APPLIED
    }

    /** @param value what the call read or wrote; 0 for an absent key */
    record Event(Kind kind, long value, long start, long end) {}

    private CounterHistory() {}

    static boolean isLinearizable(List<Event> events) {
        List<Event> known = of(events, Kind.READ, Kind.SET, Kind.INCR).toList();
        long last = known.stream().mapToLong(Event::value).max().orElse(0);
        long first = Math.max(1, last / BASE * BASE);
        if (known.stream()
                .anyMatch(event -> event.value() < first && (event.value() != 0 || event.kind() != Kind.READ))) {
            return false;
        }
        Iterator<Event> unknown = of(events, Kind.INCR_UNKNOWN)
                .sorted(Comparator.comparingLong(Event::start))
                .iterator();
        long moment = latestStart(with(known, 0), Long.MIN_VALUE);
        for (long value = first; value <= last; value++) {
            List<Event> same = with(events, value);
            List<Event> writes = of(same, Kind.SET, Kind.SET_UNKNOWN, Kind.INCR).toList();
            if (writes.size() > 1 || writes.isEmpty() && (value % BASE == 0 || !unknown.hasNext())) {
                return false;
            }
            long written = Math.max(moment, (writes.isEmpty() ? unknown.next() : writes.get(0)).start());
            Stream<Event> refused = value == first ? of(events, Kind.SET_REFUSED) : Stream.of();
            if (Stream.concat(with(known, value).stream(), refused).anyMatch(event -> event.end() < written)) {
                return false;
            }
            moment = latestStart(with(known, value), written);
        }
        return last > 0 || of(events, Kind.SET_REFUSED).findAny().isEmpty();
    }

    private static long latestStart(List<Event> events, long least) {
        return events.stream().mapToLong(Event::start).reduce(least, Math::max);
    }

    private static List<Event> with(List<Event> events, long value) {
        return events.stream().filter(event -> event.value() == value).toList();
    }

    private static Stream<Event> of(List<Event> events, Kind... kinds) {
        return events.stream().filter(event -> List.of(kinds).contains(event.kind()));
    }
}
