package io.annulus.regions.send;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** When the backlog had which length, from which lag follows without a time in each entry. Owned by the event loop. */
final class Timeline {
    private static final int MOST_MARKS = 2_048;

    /** The backlog ended at a position between two times, and so many bytes of records had been logged. */
    private record Mark(long position, long recordBytes, long sinceNanos, long untilNanos) {}

    private final NavigableMap<Long, Mark> marks = new TreeMap<>();

    /** Everything that was logged before a time lies before the first position. */
    Timeline(long position, long recordBytes, long nanos) {
        marks.put(position, new Mark(position, recordBytes, nanos, nanos));
    }

    /** Notes the end of the backlog, and drops what is older than a cursor. A long backlog keeps coarser marks. */
    void note(long position, long recordBytes, long nanos, long cursor) {
        marks.merge(
                position,
                new Mark(position, recordBytes, nanos, nanos),
                (before, now) -> new Mark(position, recordBytes, before.sinceNanos(), nanos));
        marks.headMap(at(cursor).position()).clear();
        if (marks.size() > MOST_MARKS) {
            List<Long> positions = List.copyOf(marks.keySet());
            IntStream.iterate(1, index -> index < positions.size() - 1, index -> index + 2)
                    .forEach(index -> marks.remove(positions.get(index)));
        }
    }

    /** A time before which all entries lie before a cursor. */
    long passedNanos(long cursor) {
        return at(cursor).untilNanos();
    }

    /** About the bytes of the records that had been logged before a cursor. */
    long passedBytes(long cursor) {
        return at(cursor).recordBytes();
    }

    /** A position before which all entries were logged before a time. */
    long positionAt(long nanos) {
        return marks.descendingMap().values().stream()
                .filter(mark -> mark.sinceNanos() - nanos <= 0)
                .findFirst()
                .orElse(marks.firstEntry().getValue())
                .position();
    }

    private Mark at(long cursor) {
        return Optional.ofNullable(marks.floorEntry(cursor))
                .orElse(marks.firstEntry())
                .getValue();
    }
}
