package io.annulus.itests.soak.check;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a strict read may return for a key that has one sequential writer. Versions are positive and rise. One thread. */
public final class KeyModel {
    /** The version of a delete, and of a key that was never written. */
    public static final long ABSENT = 0;

    /** A write with an unknown outcome may overtake the writes that end within this time: twice the request timeout. */
    private static final long OVERTAKE_MILLIS = 10_000;

    private static final int MAX_UNCERTAIN = 64;

    private record Write(long version, Ending ending, long millis) {}

    private final Deque<Write> uncertain = new ArrayDeque<>();
    private long certain = ABSENT;

    /** False while 64 writes are uncertain. */
    public boolean hasRoom() {
        return uncertain.size() < MAX_UNCERTAIN;
    }

    public void wrote(long version, Ending ending, long endMillis) {
        Write write = new Write(version, ending, endMillis);
        if (ending == Ending.STRICT) {
            confirm(write);
        } else if (ending != Ending.REFUSED) {
            uncertain.add(write);
        }
    }

    /** @param deliveredMillis all writes that ended before this time had reached their owners when the read began */
    public Optional<Violation> read(List<Long> versions, long deliveredMillis) {
        Write last = uncertain.peekLast();
        if (last != null && last.ending == Ending.WEAK && last.millis < deliveredMillis) {
            confirm(last);
        }
        Set<Long> latest = new TreeSet<>(Set.of(certain));
        uncertain.forEach(write -> latest.add(write.version));
        String text = "read the versions " + versions + ", expected one of " + latest + " (0 is absent)";
        if (versions.stream().anyMatch(version -> version <= ABSENT)) {
            return Violation.of(Violation.CORRUPT, text);
        }
        if (!latest.contains(ABSENT) && Collections.disjoint(latest, versions)) {
            return Violation.of(Violation.LOST, text);
        }
        return latest.containsAll(versions) ? Optional.empty() : Violation.of(Violation.RESURRECTED, text);
    }

    private void confirm(Write write) {
        certain = write.version;
        uncertain.removeIf(earlier -> earlier.ending == Ending.WEAK || earlier.millis < write.millis - OVERTAKE_MILLIS);
    }
}
