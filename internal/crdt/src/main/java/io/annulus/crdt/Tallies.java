package io.annulus.crdt;

import java.util.TreeMap;

/**
 * Increments by writer and number. Those up to a gap are kept as their sum, the others one by one. An increment has one delta
 * wherever it is known, so it counts once in whatever order and however often tallies are joined. Sums wrap.
 */
final class Tallies {

    /** The increments of one writer. */
    static final class Tally {
        long upTo;
        long sum;
        final TreeMap<Long, Long> above = new TreeMap<>();

        private long total() {
            return sum + above.values().stream().mapToLong(Long::longValue).sum();
        }

        private void add(long number, long delta) {
            if (number > upTo) {
                above.merge(number, delta, Math::max);
                fold();
            }
        }

        private void join(Tally other) {
            if (other.upTo > upTo) {
                upTo = other.upTo;
                sum = other.sum;
                above.headMap(upTo, true).clear();
                fold();
            } else if (other.upTo == upTo) {
                // The sums differ only for old folds of two rings. Every node must keep the same one.
                sum = Math.max(sum, other.sum);
            }
            other.above.forEach(this::add);
        }

        private void fold() {
            while (!above.isEmpty() && above.firstKey() == upTo + 1) {
                upTo++;
                sum += above.pollFirstEntry().getValue();
            }
        }

        private boolean holdsAsMuchAs(Tally other) {
            return upTo == other.upTo && above.keySet().equals(other.above.keySet());
        }
    }

    final TreeMap<Long, Tally> writers = new TreeMap<>();

    void add(long writer, long number, long delta) {
        writers.computeIfAbsent(writer, ignored -> new Tally()).add(number, delta);
    }

    void join(Tallies other) {
        other.writers.forEach((writer, tally) ->
                writers.computeIfAbsent(writer, ignored -> new Tally()).join(tally));
    }

    long sum() {
        return writers.values().stream().mapToLong(Tally::total).sum();
    }

    long sumOf(long writer) {
        Tally tally = writers.get(writer);
        return tally == null ? 0 : tally.total();
    }

    /** The number of a writer's last increment, or 0. */
    long last(long writer) {
        Tally tally = writers.getOrDefault(writer, new Tally());
        return tally.above.isEmpty() ? tally.upTo : tally.above.lastKey();
    }

    /** How many increments of a writer are above a gap. */
    int gapped(long writer) {
        Tally tally = writers.get(writer);
        return tally == null ? 0 : tally.above.size();
    }

    /** Whether both know the same increments. */
    boolean holdsAsMuchAs(Tallies other) {
        return writers.keySet().equals(other.writers.keySet())
                && writers.entrySet().stream()
                        .allMatch(entry -> entry.getValue().holdsAsMuchAs(other.writers.get(entry.getKey())));
    }
}
