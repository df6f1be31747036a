package io.annulus.crdt;

import io.annulus.api.version.Dot;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which dots a state has seen: of each origin all up to a number, and single ones above a gap. */
final class DotContext {

    final TreeMap<Long, Long> upTo = new TreeMap<>();
    final TreeSet<Dot> above = new TreeSet<>();

    boolean contains(Dot dot) {
        return dot.sequence() <= upTo.getOrDefault(dot.origin(), 0L) || above.contains(dot);
    }

    void add(Dot dot) {
        if (!contains(dot)) {
            above.add(dot);
            compact(dot.origin());
        }
    }

    void join(DotContext other) {
        for (Map.Entry<Long, Long> entry : other.upTo.entrySet()) {
            if (entry.getValue() > upTo.getOrDefault(entry.getKey(), 0L)) {
                upTo.put(entry.getKey(), entry.getValue());
                compact(entry.getKey());
            }
        }
        other.above.forEach(this::add);
    }

    /** How many dots of an origin are above a gap. */
    int gapped(long origin) {
        return above(origin).size();
    }

    private void compact(long origin) {
        SortedSet<Dot> own = above(origin);
        long last = upTo.getOrDefault(origin, 0L);
        while (!own.isEmpty() && own.first().sequence() <= last + 1) {
            last = Math.max(last, own.first().sequence());
            own.remove(own.first());
        }
        if (last > 0) {
            upTo.put(origin, last);
        }
    }

    private SortedSet<Dot> above(long origin) {
        return above.subSet(new Dot(origin, 1), true, new Dot(origin, Long.MAX_VALUE), true);
    }
}
